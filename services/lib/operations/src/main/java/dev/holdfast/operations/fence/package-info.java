/** Sets and checks power fencing, switches the power of a node, and tests its watchdog. */
package dev.holdfast.operations.fence;
