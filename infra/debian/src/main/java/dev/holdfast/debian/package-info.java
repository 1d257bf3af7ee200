/**
 * Writes the documents of the Debian packages during the build. In go the bundled jars and their POMs. Out come the
 * notices, the bill of materials and the compressed changelog.
 */
package dev.holdfast.debian;
