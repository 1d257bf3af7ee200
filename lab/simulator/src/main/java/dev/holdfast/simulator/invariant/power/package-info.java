/** What must hold for power fencing. */
package dev.holdfast.simulator.invariant.power;
