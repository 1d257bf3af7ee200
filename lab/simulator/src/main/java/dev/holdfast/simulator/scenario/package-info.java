/**
 * Scripted runs: a {@link dev.holdfast.simulator.scenario.ScriptedRun} is the simulated world with nothing left to
 * chance, where a script says what happens and when.
 */
package dev.holdfast.simulator.scenario;
