/** What {@code why}, {@code receipt} and {@code timeline} read of a journal. */
package dev.holdfast.audit.history;
