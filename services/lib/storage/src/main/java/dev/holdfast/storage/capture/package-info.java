/** Reads a live directory volume for a snapshot. */
package dev.holdfast.storage.capture;
