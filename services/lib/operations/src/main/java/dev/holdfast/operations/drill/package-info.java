/** Moves guests away and back on a live cluster, and files the receipts of drills. */
package dev.holdfast.operations.drill;
