/**
 * Runs the tests that {@code mvn verify} leaves out. In go the lists of the gate and of the suite's units. Out come the gate's
 * verdict and each unit's newest result.
 */
package dev.holdfast.suite;
