/** The way into the console: who may log in, their sessions, and as whom the console reads and acts. */
package dev.holdfast.console.login;
