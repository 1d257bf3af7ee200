/** Reads the fencing file. */
package dev.holdfast.fencing.file;
