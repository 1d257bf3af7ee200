/** The client of a schema registry, for clusters that have one. Only the command line uses it; no node asks a registry. */
package dev.holdfast.operations.registry;
