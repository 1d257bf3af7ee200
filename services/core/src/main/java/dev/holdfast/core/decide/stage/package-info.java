/** The decision maker, and those of its stages that call the rules of several subjects in turn. */
package dev.holdfast.core.decide.stage;
