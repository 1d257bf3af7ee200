/** Puts together the lines that show nodes, guests, replicas, settings and events, now or in the past. */
package dev.holdfast.view.overview;
