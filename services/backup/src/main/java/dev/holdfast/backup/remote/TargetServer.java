package dev.holdfast.backup.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.backup.BackupException;
import dev.holdfast.core.backup.OffsiteCopy;
import dev.holdfast.core.backup.TargetFacts;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;

/** What a target says outside its repositories. */
public final class TargetServer {

    private TargetServer() {}

    /** Whether it refuses to delete, how much room it has, and its off-site copy. Changes nothing, and starts no restic. */
    public static TargetFacts facts(Target target) throws BackupException, InterruptedException {
        TargetStore store = TargetStore.of(target);
        return switch (store) {
            case FolderStore folder -> new TargetFacts(false, folder.freeBytes(), Instant.now(), copy(store));
            case ServerStore server -> {
                // Reading comes first: a login that may do nothing at all is refused deletion too.
                byte[] note = server.read("_space/config").orElse(new byte[0]);
                yield withRoom(server.refusesDeletion(), note).with(copy(store));
            }
        };
    }

    private static OffsiteCopy copy(TargetStore store) throws BackupException, InterruptedException {
        return store.read(CopyNote.FOLDER + "/config")
                .map(note -> CopyNote.read(note, Instant.now()))
                .orElse(null);
    }

    private static TargetFacts withRoom(boolean refusesDeletion, byte[] note) {
        try {
            JsonNode space = new ObjectMapper().readTree(note);
            JsonNode free = space.path("free");
            Instant at = Instant.parse(space.path("at").asText());
            boolean isSize = free.canConvertToLong() && free.asLong() >= 0;
            return isSize
                    ? new TargetFacts(refusesDeletion, free.asLong(), at)
                    : new TargetFacts(refusesDeletion, null, null);
        } catch (IOException | DateTimeException noNote) {
            return new TargetFacts(refusesDeletion, null, null);
        }
    }
}
