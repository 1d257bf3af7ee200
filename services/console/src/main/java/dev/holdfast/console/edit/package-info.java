/** The form that edits a guest. It is made from the schemas, so a new key of the guest's file needs no work here. */
package dev.holdfast.console.edit;
