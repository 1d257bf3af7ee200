/** Decides which nodes are live, which settings apply, and which node holds which role. */
package dev.holdfast.core.decide.membership;
