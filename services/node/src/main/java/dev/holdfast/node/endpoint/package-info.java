/** The HTTP routes of a node. */
package dev.holdfast.node.endpoint;
