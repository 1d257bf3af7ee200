/** Creates the folders, storage and identities of a new cluster or node, and never over existing data. */
package dev.holdfast.node.init;
