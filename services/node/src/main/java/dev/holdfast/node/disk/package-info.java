/**
 * A node's disk may have been restored from an older image: of its volumes, its broker's log and its promises. Before its broker
 * serves, the node proves by what others know of it that this is not so; if it is, it joins the cluster as a new machine would.
 * The order of steps is in docs/protocol-extensions.md.
 */
package dev.holdfast.node.disk;
