/**
 * Speaks plain JSON for programs, and decides nothing. In go the decisions on {@code cluster.events}, and the requests of programs on
 * their own topics. Out come commands for the decision maker, and CloudEvents on {@code cluster.feed}.
 */
@NullMarked
package dev.holdfast.gateway;

import org.jspecify.annotations.NullMarked;
