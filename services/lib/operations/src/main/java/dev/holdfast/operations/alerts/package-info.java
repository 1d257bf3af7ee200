/** Installs the receivers of alerts, turns alerts on and off, and has nodes send test messages. */
package dev.holdfast.operations.alerts;
