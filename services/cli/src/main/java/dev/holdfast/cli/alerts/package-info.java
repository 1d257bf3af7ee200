/** The commands for alerts. */
package dev.holdfast.cli.alerts;
