/** The command {@code support}: one zip file with logs, settings, specifications and journal, and without secrets. */
package dev.holdfast.cli.support;
