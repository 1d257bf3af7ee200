/** Makes the guests match a folder of files: reads the folder, plans the changes without writing, and carries the plan out. */
@NullMarked
package dev.holdfast.operations.apply;

import org.jspecify.annotations.NullMarked;
