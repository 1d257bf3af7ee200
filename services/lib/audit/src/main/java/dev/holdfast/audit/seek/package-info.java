/** Finds places in a journal without reading it from its beginning. */
package dev.holdfast.audit.seek;
