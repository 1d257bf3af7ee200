/**
 * Makes sure, in two small processes, that no guest outlives its node's lease, whatever happens to the services (rule
 * R5). In go lease renewals and requests to start, pause or stop guests, through
 * {@link dev.holdfast.guard.client.GuardClient}. Out come guest processes that end when the lease does, and a guard and
 * a node process that the supervisor keeps running.
 */
package dev.holdfast.guard;
