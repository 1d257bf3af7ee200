/**
 * Runs the tests that {@code mvn verify} leaves out. In go {@code infra/ci/gate.txt} and {@code infra/ci/units.txt}; out come the
 * gate's verdict and {@code infra/ci/results.tsv}. See docs/testing.md.
 */
package dev.holdfast.suite;
