/** What every kind of volume offers, and the values that it takes and returns. */
package dev.holdfast.storage.volume;
