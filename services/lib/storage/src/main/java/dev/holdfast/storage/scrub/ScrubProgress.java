package dev.holdfast.storage.scrub;

import dev.holdfast.core.volume.CopyCheck;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Properties;

/** How far a pass is, and what passes have found. It is kept in a file without a sync: if that is lost, a pass begins anew. */
public final class ScrubProgress {
    private static final Duration EVERY = Duration.ofDays(1);
    /** By then a transfer may have healed it. */
    private static final Duration AFTER_DAMAGE = Duration.ofMinutes(10);

    private static final Duration SAVE_EVERY = Duration.ofSeconds(30);

    /** All before it is checked. Each pass says what its values mean. */
    public record Position(int stage, String snapshot, String file, int index) {
        public static final Position START = new Position(0, "", "", 0);
    }

    private final Path file;
    private String subject = "";
    private Instant provenAt;
    private Instant endedAt;
    private long healed;
    /** Known until a pass ends without any. */
    private String damage;
    /** Null between passes. */
    private Instant begunAt;

    private boolean hasFoundDamage;
    private Position position = Position.START;
    private long savedAt = System.nanoTime();

    private ScrubProgress(Path file) {
        this.file = file;
    }

    public static ScrubProgress load(Path file) {
        ScrubProgress progress = new ScrubProgress(file);
        try (Reader reader = Files.newBufferedReader(file)) {
            Properties saved = new Properties();
            saved.load(reader);
            progress.subject = saved.getProperty("subject", "");
            progress.provenAt = instant(saved, "provenAt");
            progress.endedAt = instant(saved, "endedAt");
            progress.begunAt = instant(saved, "begunAt");
            progress.healed = Long.parseLong(saved.getProperty("healed"));
            progress.damage = saved.getProperty("damage");
            progress.hasFoundDamage = Boolean.parseBoolean(saved.getProperty("hasFoundDamage"));
            progress.position = new Position(
                    Integer.parseInt(saved.getProperty("stage")),
                    saved.getProperty("snapshot", ""),
                    saved.getProperty("file", ""),
                    Integer.parseInt(saved.getProperty("index")));
            return progress;
        } catch (IOException | IllegalArgumentException | DateTimeParseException lost) {
            return new ScrubProgress(file);
        }
    }

    private static Instant instant(Properties saved, String key) {
        return Optional.ofNullable(saved.getProperty(key)).map(Instant::parse).orElse(null);
    }

    /** Forgets all if it was of other data until now, and returns whether it did. */
    public synchronized boolean forgetUnlessOf(String data) {
        if (data.equals(subject)) {
            return false;
        }
        subject = data;
        provenAt = null;
        endedAt = null;
        begunAt = null;
        damage = null;
        healed = 0;
        return true;
    }

    public synchronized boolean isUnderWay() {
        return begunAt != null;
    }

    /** Also if the clock was set back. */
    public synchronized boolean isDue(Instant now) {
        return endedAt == null
                || now.isBefore(endedAt)
                || !now.isBefore(endedAt.plus(damage == null ? EVERY : AFTER_DAMAGE));
    }

    public synchronized Instant lastEnded() {
        return endedAt == null ? Instant.EPOCH : endedAt;
    }

    public synchronized void begin(Instant now) {
        begunAt = now.truncatedTo(ChronoUnit.MILLIS);
        position = Position.START;
        hasFoundDamage = false;
    }

    public synchronized Position position() {
        return position;
    }

    public synchronized void reached(Position next) throws IOException {
        position = next;
        if (System.nanoTime() - savedAt > SAVE_EVERY.toNanos()) {
            save();
        }
    }

    public synchronized void healed() {
        healed++;
    }

    /** The first of a pass is kept. */
    public synchronized void damaged(String where) {
        damage = hasFoundDamage ? damage : where;
        hasFoundDamage = true;
    }

    public synchronized boolean hasFoundDamage() {
        return hasFoundDamage;
    }

    public synchronized void end(Instant now) {
        if (!hasFoundDamage) {
            provenAt = begunAt;
            damage = null;
        }
        begunAt = null;
        endedAt = now;
    }

    /** Nothing is known if it is of other data. */
    public synchronized CopyCheck result(String node, boolean live, String data) {
        return data.equals(subject) ? new CopyCheck(node, live, provenAt, healed, damage) : CopyCheck.never(node, live);
    }

    /** It never makes the folder of a volume again that was deleted meanwhile. */
    public synchronized void save() throws IOException {
        savedAt = System.nanoTime();
        Properties all = new Properties();
        put(all, "subject", subject);
        put(all, "provenAt", provenAt);
        put(all, "endedAt", endedAt);
        put(all, "begunAt", begunAt);
        put(all, "healed", healed);
        put(all, "damage", damage);
        put(all, "hasFoundDamage", hasFoundDamage);
        put(all, "stage", position.stage());
        put(all, "snapshot", position.snapshot());
        put(all, "file", position.file());
        put(all, "index", position.index());
        StringWriter text = new StringWriter();
        all.store(text, null);
        try {
            Path next = Files.writeString(file.resolveSibling(file.getFileName() + ".next"), text.toString());
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException deleted) {
            forgetUnlessOf("");
        }
    }

    private static void put(Properties all, String key, Object value) {
        if (value != null) {
            all.setProperty(key, value.toString());
        }
    }
}
