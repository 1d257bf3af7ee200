package dev.holdfast.core.message;

/**
 * A version of the rules by which the cluster decides. A release applies the older rules until {@code schemas register} raises the
 * version, so that old and new nodes decide alike and every journal replays.
 *
 * <p>To decide differently on the same inputs, ask {@code ClusterState.hasRules} for the newest version. If that one is in a release
 * already, add the next. It is a new symbol of the schema, so no older node can read it and none is left to decide without it.
 */
public enum RulesVersion {
    /** The rules of releases 0.1 and 0.2. */
    V2,
    /** The rules of release 0.3. */
    V3,
    /** The rules of release 0.4, the first that the log states. Decisions carry the code of their reason. */
    V4,
    /** The rules of release 0.5. */
    V5;

    /** The rules of this release. */
    public static final RulesVersion NEWEST = V5;

    public int number() {
        return Integer.parseInt(name().substring(1));
    }

    public boolean isAtLeast(RulesVersion other) {
        return compareTo(other) >= 0;
    }
}
