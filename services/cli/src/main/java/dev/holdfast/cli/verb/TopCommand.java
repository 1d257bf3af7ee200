package dev.holdfast.cli.verb;

/**
 * A command directly below {@code holdfast}. It registers itself by a line in its module's
 * {@code META-INF/services/dev.holdfast.cli.verb.TopCommand}; the help lists commands in the order of those lines.
 */
public interface TopCommand {}
