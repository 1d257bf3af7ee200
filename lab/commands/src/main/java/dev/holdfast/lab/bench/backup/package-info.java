/** {@code bench backup}: real volumes, restic and an append-only server, without a cluster. */
package dev.holdfast.lab.bench.backup;
