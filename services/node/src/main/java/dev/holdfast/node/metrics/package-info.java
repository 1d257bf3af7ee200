/** The metrics of a node. */
package dev.holdfast.node.metrics;
