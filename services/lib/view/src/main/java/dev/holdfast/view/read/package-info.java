/** Connects to a cluster, and reads its state, heartbeats and events. */
package dev.holdfast.view.read;
