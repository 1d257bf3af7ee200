/** The history of a volume as values: its snapshots, its branches, and who wrote it last. */
package dev.holdfast.core.volume;
