package dev.holdfast.console.login;

/** What a visitor needs to get in. */
public enum LoginMethod {
    /** The printed address, which holds a secret. */
    SECRET_ADDRESS,
    /** The console's own password. */
    PASSWORD,
    /** An account of the cluster. */
    NAME_AND_PASSWORD
}
