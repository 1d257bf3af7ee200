/** The commands of power fencing: its settings and secrets, checks and tests, and switching a node by hand. */
package dev.holdfast.cli.fence;
