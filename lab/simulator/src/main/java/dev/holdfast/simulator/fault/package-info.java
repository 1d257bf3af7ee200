/**
 * What goes wrong in a run. A plan has only a few kinds of {@link dev.holdfast.simulator.fault.Fault}, so that runs
 * differ in kind. Each fault has its own seed: leaving one out does not change the others, which is how a violation is
 * reduced to the fewest faults. At the end all but a minority of the nodes are repaired, and each guest must answer
 * within the time that any recovery may take, or say what it waits for.
 */
package dev.holdfast.simulator.fault;
