/** Delivers alerts by e-mail and webhook: those that the log orders, and a voter's own when it has no quorum. */
package dev.holdfast.node.alerts;
