/** The commands for backups. */
package dev.holdfast.cli.backup;
