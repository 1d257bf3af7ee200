/** The {@code node} and {@code fence} commands, which run, drain, add, replace and remove nodes. */
package dev.holdfast.cli.node;
