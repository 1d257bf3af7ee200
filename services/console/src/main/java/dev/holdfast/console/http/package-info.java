/** The HTTP server: addresses, TLS, limits, headers and files, and the types that routes are written with. */
package dev.holdfast.console.http;
