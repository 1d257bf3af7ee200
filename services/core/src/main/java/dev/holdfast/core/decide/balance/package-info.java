/**
 * Finds the moves that no failure forces. {@code Corrections} brings guests back to where their rules want them,
 * {@code LoadBalance} evens out the load, and {@code RuleCheck} notices a broken rule.
 */
package dev.holdfast.core.decide.balance;
