package dev.holdfast.core.fence;

/**
 * A test of a level that is under way.
 *
 * @param commandId id of the command that asked for it
 * @param level name of the level
 */
public record FenceTest(String commandId, String level) {
}
