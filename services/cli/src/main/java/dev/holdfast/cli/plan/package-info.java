/** The commands of planned work: disarm, arm, cluster and balance. */
package dev.holdfast.cli.plan;
