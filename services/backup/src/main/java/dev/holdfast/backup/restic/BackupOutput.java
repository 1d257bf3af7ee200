package dev.holdfast.backup.restic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.holdfast.backup.Progress;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the lines of {@code restic backup --json}. */
final class BackupOutput implements Consumer<String> {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Progress progress;
    private final long length;
    private volatile long count;
    private volatile JsonNode summary;

    /** @param length of a stream; 0 for files, which restic counts */
    BackupOutput(Progress progress, long length) {
        this.progress = progress;
        this.length = length;
    }

    @Override
    public void accept(String line) {
        JsonNode message = parsed(line);
        String type = message.path("message_type").asText();
        if (type.equals("status")) {
            long done = message.path("bytes_done").asLong();
            count = done
                    + message.path("files_done").asLong()
                    + message.path("total_files").asLong();
            progress.at(
                    "backing up",
                    done,
                    length > 0 ? length : message.path("total_bytes").asLong());
        } else if (type.equals("summary")) {
            summary = message;
            long done = message.path("total_bytes_processed").asLong();
            progress.at("backing up", done, done);
        }
    }

    /** Stays the same while status lines only repeat themselves. */
    long count() {
        return count;
    }

    Optional<JsonNode> summary() {
        return Optional.ofNullable(summary);
    }

    /** restic 0.14 may put a terminal's control characters before a line. */
    static JsonNode parsed(String line) {
        try {
            return JSON.readTree(line.substring(Math.max(0, line.indexOf('{'))));
        } catch (IOException notJson) {
            return MissingNode.getInstance();
        }
    }
}
