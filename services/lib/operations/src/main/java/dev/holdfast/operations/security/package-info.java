/** Changes a cluster's access list, and lists, issues and revokes its certificates. */
package dev.holdfast.operations.security;
