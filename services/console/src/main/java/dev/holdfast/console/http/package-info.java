/** The set-up of Micronaut's server: addresses, TLS, limits, headers, error pages, and what controllers share. */
package dev.holdfast.console.http;
