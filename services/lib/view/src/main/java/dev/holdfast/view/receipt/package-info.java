/** Presents the receipt of an outage as text, as fields and as a page to print. */
package dev.holdfast.view.receipt;
