package dev.holdfast.core.roles;

/**
 * The leading roles that a node holds, by its own word.
 *
 * @param controller whether it is Kafka's active controller
 * @param leadsLog whether its broker leads the heartbeat log
 * @param decides whether it runs the decision maker
 * @param inSync whether its broker is in sync and its decision maker or standby has caught up
 */
public record NodeRoles(boolean controller, boolean leadsLog, boolean decides, boolean inSync) {
}
