/** The settings with which a node logs in to other machines to replicate over ssh. */
package dev.holdfast.cluster.ssh;
