package dev.holdfast.broker;

import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.raft.LeaderAndEpoch;

/** Notices that this voter has become the active controller after another one that it knew. */
final class ControllerChangeListener implements MetadataPublisher {

    private static final int NOBODY = -1;

    private final int voter;
    private final Listener listener;
    private int controller = NOBODY;

    /** Called in the thread that loads Kafka's metadata: it must not block or throw. */
    interface Listener {
        void succeeded(int predecessor, int epoch);
    }

    ControllerChangeListener(int voter, Listener listener) {
        this.voter = voter;
        this.listener = listener;
    }

    @Override
    public String name() {
        return "succession";
    }

    @Override
    public void onControllerChange(LeaderAndEpoch next) {
        int before = controller;
        controller = next.leaderId().orElse(before);
        if (controller == voter && before != voter && before != NOBODY) {
            listener.succeeded(before, next.epoch());
        }
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
        // Only elections matter here.
    }

    @Override
    public void close() {
        // Nothing is held. Declared so that closing throws nothing.
    }
}
