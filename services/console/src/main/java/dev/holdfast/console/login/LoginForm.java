package dev.holdfast.console.login;

/**
 * What {@code login/form.jte} shows.
 *
 * @param next where a login leads
 * @param name as typed before
 * @param notice why the form is shown again; empty the first time
 * @param isClusterSilent whether to say what a person can do without the cluster
 */
public record LoginForm(
        LoginMethod way, String token, String next, String name, String notice, boolean isClusterSilent) {}
