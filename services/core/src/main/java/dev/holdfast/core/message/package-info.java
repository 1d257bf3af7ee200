/**
 * What nodes and people write to the log: heartbeats, reports, commands and settings. A message holds the values of
 * its subject, and knows neither the events nor the state.
 */
package dev.holdfast.core.message;
