/** The stored form of a directory snapshot: its manifest, blocks and parts. */
package dev.holdfast.storage.manifest;
