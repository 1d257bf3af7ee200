/**
 * Decides about synchronous mirrors, and about the live migrations that build on them. {@code MirrorRules} records
 * which mirror counts, and {@code Migrations} takes a migration from step to step. The side of the node is in
 * {@code core.mirror} and {@code core.migration}.
 */
package dev.holdfast.core.decide.mirror;
