/** Keys, certificates and passwords of a cluster made with access control: who makes them, and where they are. */
package dev.holdfast.cluster.security;
