/**
 * Makes and starts nodes on this machine. In go a description of the cluster, or a join code. Out come the folders
 * of nodes, and running processes.
 */
package dev.holdfast.setup;
