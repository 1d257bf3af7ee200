/** Power fencing as values: its settings, its levels and its orders. The rules F1 to F12 are in docs/protocol-extensions.md. */
package dev.holdfast.core.fence;
