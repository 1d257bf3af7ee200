/**
 * Data that is brought to a node before its guest exists: the disks of a machine from elsewhere, the folder of a database.
 *
 * <p>The log decides where a new guest starts, and its volume is empty then. So imported data waits beside the volumes, on the
 * same storage, until the first start of that guest on this node takes it as its volume, by one rename. Until it is whole, such
 * a start is refused: a guest whose data is on its way must not begin without it.
 */
package dev.holdfast.storage.staging;
