package dev.holdfast.storage.volume;

import dev.holdfast.core.volume.Snapshot;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A machine that has none of its disks open. */
public record StoppedMachine() implements TrackedDisks {

    @Override
    public List<String> files() {
        return List.of();
    }

    @Override
    public Set<String> marks(String file) {
        return Set.of();
    }

    @Override
    public String mark(String file) throws IOException {
        throw new IOException("the machine does not run");
    }

    @Override
    public Optional<Copying> open(Snapshot base, Map<String, String> since) {
        return Optional.empty();
    }
}
