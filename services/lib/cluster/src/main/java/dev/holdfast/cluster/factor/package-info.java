/** The second factor: its key, the check of a code, tickets, and what a voter keeps of them. */
package dev.holdfast.cluster.factor;
