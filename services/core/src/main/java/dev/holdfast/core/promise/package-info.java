/** Promises between guards, which keep a lease without the log. The rules V1 to V7 are in docs/protocol.md. */
package dev.holdfast.core.promise;
