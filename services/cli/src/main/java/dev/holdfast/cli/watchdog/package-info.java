/** The commands about watchdog devices. The decision maker runs a test; they ask for it and show how it goes. */
package dev.holdfast.cli.watchdog;
