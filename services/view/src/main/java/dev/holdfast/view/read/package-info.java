/** Connects to a cluster, reads its state, heartbeats and events, and submits an operator's requests. */
package dev.holdfast.view.read;
