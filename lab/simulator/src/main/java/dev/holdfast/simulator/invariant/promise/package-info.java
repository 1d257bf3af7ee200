/** What must hold for promises between guards. */
package dev.holdfast.simulator.invariant.promise;
