/** Brings a cluster from its folders to the point where it makes decisions. */
package dev.holdfast.setup.bringup;
