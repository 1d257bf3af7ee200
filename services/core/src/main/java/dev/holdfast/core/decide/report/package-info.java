/**
 * Hears what nodes report about guests and replicas, and hands each report to the rules of its subject. So this
 * package uses most others about guests, and only the stages use it.
 */
package dev.holdfast.core.decide.report;
