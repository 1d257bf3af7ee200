/**
 * Reads and writes the YAML that people type. In goes the text of a file. Out comes a guest specification, or every
 * problem with its line, field, value and remedy.
 */
package dev.holdfast.spec;
