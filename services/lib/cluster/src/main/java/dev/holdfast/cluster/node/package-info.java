/** What the services of a node know about it, and the decisions that they follow. */
package dev.holdfast.cluster.node;
