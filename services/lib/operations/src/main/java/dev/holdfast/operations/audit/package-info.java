/** Checks, signs, exports and imports a journal, and looks at its past under other settings. */
package dev.holdfast.operations.audit;
