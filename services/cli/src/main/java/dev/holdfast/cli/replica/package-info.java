/** The {@code replicas} and {@code replicate} commands, which show and control replication. */
package dev.holdfast.cli.replica;
