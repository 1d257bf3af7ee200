/** Follows the topics of one cluster and keeps its present state in memory, with its age. */
package dev.holdfast.console.live;
