package dev.holdfast.console.page;

import dev.holdfast.console.http.Visitor;

/**
 * What {@code layout.jte} shows around every page.
 *
 * @param cluster the name of the cluster
 * @param visitor null before a login
 */
public record Frame(String cluster, String title, Visitor visitor) {}
