/** Whether each failover would succeed, from the state alone. Alerts follow from it, and a replay compares them. */
package dev.holdfast.core.readiness;
