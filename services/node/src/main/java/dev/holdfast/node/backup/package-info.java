/** Connects backups to the node, and keeps the name of the program that proves them. */
package dev.holdfast.node.backup;
