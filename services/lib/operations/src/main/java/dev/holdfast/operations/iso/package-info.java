/** The ISO images that nodes keep for the drives of machines. */
package dev.holdfast.operations.iso;
