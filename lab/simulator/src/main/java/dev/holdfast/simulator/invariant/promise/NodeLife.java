package dev.holdfast.simulator.invariant.promise;

import dev.holdfast.core.node.Incarnation;

/** One incarnation of one node. */
record NodeLife(String node, Incarnation incarnation) {
    @Override
    public String toString() {
        return node + "/" + incarnation;
    }
}
