/** Puts together what shows nodes, guests, replicas, settings, alerts and events, now or in the past. */
package dev.holdfast.view.overview;
