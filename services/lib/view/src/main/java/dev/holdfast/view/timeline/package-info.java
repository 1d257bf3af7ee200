/** Draws the lanes of nodes and guests along a time axis. */
package dev.holdfast.view.timeline;
