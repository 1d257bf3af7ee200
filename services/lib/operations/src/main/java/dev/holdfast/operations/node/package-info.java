/** Drains a node, and moves it to another address. */
package dev.holdfast.operations.node;
