/** Connects alerts to the node, and keeps the name of the program that sends them. */
package dev.holdfast.node.alerts;
