/**
 * Known mistakes that the simulator must find, or it would miss their like in the product. A simulated cluster is made
 * of the methods of {@link dev.holdfast.simulator.mutation.Parts}, and a
 * {@link dev.holdfast.simulator.mutation.Mutation} replaces one or two of them. The product has no switch for this.
 */
package dev.holdfast.simulator.mutation;
