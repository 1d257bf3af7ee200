/** The commands that create, join, start and stop a cluster. */
package dev.holdfast.cli.setup;
