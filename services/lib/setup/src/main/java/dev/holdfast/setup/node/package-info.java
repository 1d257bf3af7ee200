/** Adds, replaces and removes nodes, and makes the folders of a cluster of machines. */
package dev.holdfast.setup.node;
