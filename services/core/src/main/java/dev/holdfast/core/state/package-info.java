/**
 * What the log says about the cluster now. {@code ClusterState} holds it all. The values, messages and events are
 * below this package, and the rules that ask the state are above it.
 */
package dev.holdfast.core.state;
