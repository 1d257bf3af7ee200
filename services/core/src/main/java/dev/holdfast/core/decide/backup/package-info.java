/** Decides which node makes and proves which backup, and when. */
package dev.holdfast.core.decide.backup;
