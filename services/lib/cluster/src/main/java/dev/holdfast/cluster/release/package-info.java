/** Which version this build and each node has, and which releases can run together. */
package dev.holdfast.cluster.release;
