/** Runs restic: with a time limit, without a secret in its arguments, and with a sentence for each failure. */
package dev.holdfast.backup.restic;
