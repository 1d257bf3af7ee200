/** Finds the fence agents of this machine, reads their metadata, and runs one within a time limit (F12). */
package dev.holdfast.fencing.agent;
