/**
 * What the demo and the end-to-end tests put on a cluster, and how they judge it from outside: guests, a client that loads them and
 * measures, and the check of the guests' own evidence. Nothing here takes part in a decision.
 */
package dev.holdfast.lab.demo;
