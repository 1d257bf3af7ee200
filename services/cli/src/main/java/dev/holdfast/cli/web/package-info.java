/** The command that serves the web console. */
package dev.holdfast.cli.web;
