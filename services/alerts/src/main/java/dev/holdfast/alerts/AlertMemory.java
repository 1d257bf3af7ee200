package dev.holdfast.alerts;

import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a voter keeps on its disk, because without a quorum it cannot read the log after a restart. */
record AlertMemory(AlertSwitch alerts, QuorumLoss loss) {

    static final String NAME = "alerts.state";
    static final AlertMemory EMPTY = new AlertMemory(AlertSwitch.OFF, QuorumLoss.NONE);

    private static final Logger LOG = LoggerFactory.getLogger(AlertMemory.class);

    /** {@link #EMPTY} if the file is missing or damaged. */
    static AlertMemory read(Path file) {
        try {
            Properties kept = new Properties();
            kept.load(new StringReader(Files.readString(file)));
            String since = kept.getProperty("since", "");
            return new AlertMemory(
                    new AlertSwitch(
                            Boolean.parseBoolean(kept.getProperty("on")),
                            Instant.parse(kept.getProperty("silencedUntil", ""))),
                    new QuorumLoss(
                            QuorumLoss.Phase.valueOf(kept.getProperty("phase", "")),
                            since.isEmpty() ? null : Instant.parse(since),
                            Duration.parse(kept.getProperty("lost", "")),
                            Duration.ZERO));
        } catch (NoSuchFileException never) {
            return EMPTY;
        } catch (IOException | IllegalArgumentException | DateTimeException damaged) {
            LOG.warn("Cannot read {}. Alerts count as off until the log says otherwise: {}", file, damaged.toString());
            return EMPTY;
        }
    }

    void write(Path file) throws IOException {
        AtomicFile.replace(file, text());
    }

    /** Without the time with a quorum, so that a node that is well writes nothing. */
    String text() {
        return "on=%s\nsilencedUntil=%s\nphase=%s\nsince=%s\nlost=%s\n"
                .formatted(
                        alerts.on(),
                        alerts.silencedUntil(),
                        loss.phase(),
                        loss.since() == null ? "" : loss.since(),
                        loss.lost());
    }
}
