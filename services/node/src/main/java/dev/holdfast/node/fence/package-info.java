/**
 * Carries out the log's orders to switch another node off or on, reads the fence levels, and asks for their quarterly
 * test. Decisions and heartbeats go in; reports go out to {@code fence.reports}.
 */
package dev.holdfast.node.fence;
