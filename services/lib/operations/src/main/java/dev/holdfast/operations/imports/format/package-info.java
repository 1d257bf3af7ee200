/** Reads the files of other hypervisors, and the headers of disk images. */
package dev.holdfast.operations.imports.format;
