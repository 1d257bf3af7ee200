/** Adds, changes and renames guests, starts them for the first time, and deletes their data. */
package dev.holdfast.operations.guest;
