/**
 * The command {@code demo}, and what it shares with the end-to-end tests: guests, a client that loads them and
 * measures, and the check of the guests' own evidence. Nothing here takes part in a decision.
 */
package dev.holdfast.lab.demo;
