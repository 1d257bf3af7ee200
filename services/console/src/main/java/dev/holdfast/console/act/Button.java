package dev.holdfast.console.act;

/**
 * A link to the question before an act. Following it changes nothing.
 *
 * @param link a path of this console, already encoded
 * @param hurts whether the act stops a service or can lose data
 */
public record Button(String label, String link, boolean hurts) {}
