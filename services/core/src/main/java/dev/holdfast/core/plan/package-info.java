/** The state of planned work: disarming, the stop of the cluster, a rolling reboot, balancing, and what hosts report for these. */
package dev.holdfast.core.plan;
