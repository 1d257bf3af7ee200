package dev.holdfast.node.service;

import dev.holdfast.node.agent.Follower;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/** The services of this process that work for whatever incarnation is present. */
public final class Followers implements AutoCloseable {

    private final Map<String, Follower> byName;

    Followers(Map<String, Follower> byName) {
        this.byName = Map.copyOf(byName);
    }

    void start() {
        byName.values().forEach(Follower::start);
    }

    /** One of them that does not work for an incarnation now; empty if all do. */
    public Optional<String> idle() {
        return byName.entrySet().stream()
                .filter(each -> !each.getValue().isWorking())
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder());
    }

    @Override
    public void close() {
        byName.values().forEach(Follower::close);
    }
}
