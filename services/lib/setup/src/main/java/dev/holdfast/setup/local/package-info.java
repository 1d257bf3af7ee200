/** Finds, starts and stops the folders and processes of the nodes on this machine. */
package dev.holdfast.setup.local;
