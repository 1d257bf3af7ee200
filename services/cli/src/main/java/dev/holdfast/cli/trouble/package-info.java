/** {@code holdfast trouble}: what needs a person, and who works on it. */
package dev.holdfast.cli.trouble;
