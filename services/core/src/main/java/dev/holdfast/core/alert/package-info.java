/** Troubles, claims and alert messages as values. They are decided in {@code core.decide}. */
package dev.holdfast.core.alert;
