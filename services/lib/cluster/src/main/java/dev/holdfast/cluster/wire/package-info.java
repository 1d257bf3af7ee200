/** What nodes and commands exchange beside the log: requests, their outcomes, and reports of slow disks. */
package dev.holdfast.cluster.wire;
