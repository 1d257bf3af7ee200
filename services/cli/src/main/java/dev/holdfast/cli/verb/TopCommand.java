package dev.holdfast.cli.verb;

/**
 * A command directly below {@code holdfast}. It registers itself by a line in its module's
 * {@code META-INF/services/dev.holdfast.cli.verb.TopCommand}; the command reference lists commands in the order of those
 * lines. {@code CommandsByTask} gives it its place in the help.
 */
public interface TopCommand {}
