package dev.holdfast.console.login;

import dev.holdfast.console.http.StateFolder;
import dev.holdfast.messaging.security.Role;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sessions on disk, one a line, so that they outlive a restart. It holds hashes, and no cookie or password. */
record SessionFile(StateFolder state, String label) {

    private static final Logger LOG = LoggerFactory.getLogger(SessionFile.class);
    private static final int FIELDS = 5;

    private String name() {
        return "sessions-" + label;
    }

    /** By the hash of their cookie, all due for a check. None if the file is damaged: people log in again. */
    Map<String, Session> read() {
        Map<String, Session> sessions = new HashMap<>();
        try {
            for (String line : Files.readAllLines(state.root().resolve(name()))) {
                String[] fields = line.split(" ", FIELDS);
                if (fields.length < FIELDS) {
                    throw new IOException("a line is too short");
                }
                // The id of a second factor follows the name.
                String[] person = fields[4].split(" ", 2);
                sessions.put(
                        fields[0],
                        new Session(
                                person[0],
                                Role.valueOf(fields[1]),
                                Instant.parse(fields[2]),
                                fields[3],
                                Optional.empty(),
                                new SecondProof(person.length > 1 ? person[1] : "", ""),
                                Instant.MIN));
            }
            return sessions;
        } catch (NoSuchFileException none) {
            return Map.of();
        } catch (IOException | IllegalArgumentException | DateTimeParseException damaged) {
            LOG.warn("{} is ignored: {}", state.root().resolve(name()), damaged.toString());
            return Map.of();
        }
    }

    /** Removes the files, of any port, that were last written before that time. */
    void removeOlderThan(Instant time) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(state.root(), "sessions-*")) {
            for (Path file : files) {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(time)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException | DirectoryIteratorException noFolder) {
            LOG.debug("Old sessions were not removed", noFolder);
        }
    }

    /** A full disk keeps nobody out. The old file is removed then, or a restart would undo a logout. */
    void write(Map<String, Session> sessions) {
        try {
            if (sessions.isEmpty()) {
                Files.deleteIfExists(state.root().resolve(name()));
            } else {
                state.replace(
                        name(),
                        sessions.entrySet().stream().map(SessionFile::line).collect(Collectors.joining()));
            }
        } catch (IOException unwritable) {
            boolean isRemoved = state.root().resolve(name()).toFile().delete();
            LOG.warn("Sessions cannot be saved (old file removed: {}): {}", isRemoved, unwritable.toString());
        }
    }

    private static String line(Map.Entry<String, Session> entry) {
        Session session = entry.getValue();
        String person = (session.name() + " " + session.second().factor()).strip();
        return "%s %s %s %s %s\n"
                .formatted(entry.getKey(), session.role().name(), session.end(), session.passwordHash(), person);
    }
}
