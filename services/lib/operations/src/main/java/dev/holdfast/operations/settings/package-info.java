/** Changes the timing of a running cluster, and waits until its nodes run new settings. */
package dev.holdfast.operations.settings;
