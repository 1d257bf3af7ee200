/**
 * Delivers alerts by e-mail and webhook. In go the orders of the log, and the loss of quorum that a voter sees. Out
 * come messages to the receivers, and reports of their delivery.
 */
package dev.holdfast.alerts;
