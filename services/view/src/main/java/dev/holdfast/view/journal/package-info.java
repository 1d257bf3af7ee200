/** Opens a journal for reading, in a cluster or in an exported file. */
package dev.holdfast.view.journal;
