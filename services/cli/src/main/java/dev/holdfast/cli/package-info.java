/**
 * Provides the {@code holdfast} command, put together from the commands that register themselves. In go arguments,
 * environment variables and a cluster's folder. Out come requests to the cluster, started or stopped nodes, results as
 * text, JSON or TSV, and an exit code.
 */
package dev.holdfast.cli;
