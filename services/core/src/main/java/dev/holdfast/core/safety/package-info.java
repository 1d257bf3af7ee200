/**
 * The checks before an act that cannot be undone: {@code CopyRule} before data is deleted, {@code VolumeRule} before a
 * volume changes hands, and {@code CutRule} before power is cut. The nodes and the simulator run the same code.
 */
package dev.holdfast.core.safety;
