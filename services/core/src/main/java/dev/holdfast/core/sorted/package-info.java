/**
 * Unchangeable collections with a fixed order, so that a replay walks them as the first run did.
 */
package dev.holdfast.core.sorted;
