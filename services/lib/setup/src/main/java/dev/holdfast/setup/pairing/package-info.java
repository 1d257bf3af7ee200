/** A channel between two machines that share nothing but a code: TLS 1.3, with keys that are derived from the code. */
package dev.holdfast.setup.pairing;
