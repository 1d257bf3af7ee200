package dev.holdfast.replication;

import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes old snapshots. While a guest's policy or its named snapshots are not known, all stay. */
record Retention(VolumeDriver driver, GuestPolicies policies, KeptSnapshots kept) {
    private static final Logger LOG = LoggerFactory.getLogger(Retention.class);

    /** On a node that receives the guest's snapshots. */
    void onTarget(String guest, String volume) {
        policies.of(guest).ifPresent(policy -> retain(guest, volume, policy.keepTargets()));
    }

    /** On the node that took them. */
    void onOwner(String guest, String volume) {
        policies.of(guest).ifPresent(policy -> retain(guest, volume, policy.keep()));
    }

    void retain(String guest, String volume, int keep) {
        try {
            Optional<Set<String>> named = kept.ids(guest);
            if (named.isPresent()) {
                driver.retain(volume, keep, named.get());
            }
        } catch (IOException failed) {
            LOG.warn("old snapshots of {} were not removed: {}", guest, failed.getMessage());
        }
    }
}
