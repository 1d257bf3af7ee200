/** Changes of a cluster's access list: people, refused certificates and machines, the authority. */
package dev.holdfast.operations.security;
