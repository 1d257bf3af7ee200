/** Begins, resumes and ends the incarnations of a node, one after the other. */
package dev.holdfast.heartbeat.incarnation;
