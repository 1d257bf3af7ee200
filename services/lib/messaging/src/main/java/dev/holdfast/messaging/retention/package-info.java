/** What is kept of each topic, and since when, as the brokers know it. */
package dev.holdfast.messaging.retention;
