package dev.holdfast.core.roles;

import java.time.Duration;

/**
 * A move of one role that is ordered and not over.
 *
 * @param to the node that is to hold it
 * @param begun log time of the order
 */
public record RoleMove(LeadingRole role, String to, Duration begun) {}
