/** The parts of {@code bench mirror}: a machine with PostgreSQL on three real nodes. */
package dev.holdfast.lab.bench.mirror;
