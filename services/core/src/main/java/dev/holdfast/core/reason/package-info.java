/**
 * Why something was decided or refused: a code for programs, and a sentence for people. Events, the state and the
 * rules all carry reasons, so this package uses none of them.
 */
package dev.holdfast.core.reason;
