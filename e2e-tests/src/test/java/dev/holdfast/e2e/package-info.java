/**
 * Tests whole clusters of real processes from outside. In go the built product, guests, and faults such as kills,
 * freezes and cut links. Out come verdicts on what the commands, the log and the guests' own evidence show.
 */
package dev.holdfast.e2e;
