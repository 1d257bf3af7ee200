/**
 * Runs commands of the command line in a node's process, which has their code loaded and the cluster's state at hand. It is the
 * private protocol of one installation, on a Unix socket of the node's user.
 */
@NullMarked
package dev.holdfast.node.commands;

import org.jspecify.annotations.NullMarked;
