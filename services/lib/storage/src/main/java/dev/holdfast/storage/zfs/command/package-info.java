/** Runs the programs zfs and zpool. */
package dev.holdfast.storage.zfs.command;
