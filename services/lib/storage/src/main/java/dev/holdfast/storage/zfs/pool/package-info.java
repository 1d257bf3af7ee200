/** The health and the devices of a pool. */
package dev.holdfast.storage.zfs.pool;
