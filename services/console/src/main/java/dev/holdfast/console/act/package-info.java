/**
 * Lets a person act on the cluster. In go the present state and the forms of browsers. Out come the buttons that fit,
 * the question before each act, the command on the log, and the answer that the log gives.
 */
package dev.holdfast.console.act;
