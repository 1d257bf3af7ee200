/**
 * Provides the commands of the package holdfast-lab, which nothing in the product uses. In go the arguments of
 * {@code demo}, {@code bench}, {@code simulate}, {@code scenario} and {@code conformance}, and scenario files. Out come
 * runs of real or simulated clusters, with their measurements and verdicts.
 */
package dev.holdfast.lab;
