/** Drills in which a node loses its power. */
package dev.holdfast.setup.drill;
