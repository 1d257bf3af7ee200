/** Opens a journal for reading, in a cluster or in an exported file, and words what is found in it. */
package dev.holdfast.view.journal;
