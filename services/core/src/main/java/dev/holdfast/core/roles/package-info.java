/** The leading roles (controller, log leader, decision maker) as values. */
package dev.holdfast.core.roles;
