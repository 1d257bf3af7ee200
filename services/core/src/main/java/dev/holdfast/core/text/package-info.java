/** Makes the text of users and strangers fit for a terminal, a log or the state. */
package dev.holdfast.core.text;
