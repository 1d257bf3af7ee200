/** Reads files out of a machine's disk image with the system's tools. Nothing is mounted: the image may come from an attacker. */
package dev.holdfast.backup.disk;
