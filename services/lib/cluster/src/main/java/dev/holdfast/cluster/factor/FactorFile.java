package dev.holdfast.cluster.factor;

import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.messaging.security.AccessList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The factors that one voter holds. Each change is on the disk before anybody learns of it. */
public final class FactorFile {

    private static final Logger LOG = LoggerFactory.getLogger(FactorFile.class);
    /** Twice the people of a cluster. So many lines also fit into one exchange. */
    private static final int MOST_FACTORS = 400;

    private final Path file;
    private Map<String, HeldFactor> byId;

    /** A file that is lost or damaged is filled again from the other voters. */
    public FactorFile(Path file) {
        this.file = file;
        this.byId = HeldFactor.merged(read(file).stream());
    }

    private static List<HeldFactor> read(Path file) {
        try {
            return Files.exists(file) ? HeldFactor.parse(Files.readString(file)) : List.of();
        } catch (IOException unusable) {
            LOG.warn("{} is ignored: {}", file, unusable.toString());
            return List.of();
        }
    }

    public synchronized Optional<HeldFactor> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Adds what others know, and returns what was known before. */
    public synchronized List<HeldFactor> merge(Collection<HeldFactor> others) throws IOException {
        List<HeldFactor> before = List.copyOf(byId.values());
        Map<String, HeldFactor> next = HeldFactor.merged(Stream.concat(before.stream(), others.stream()));
        if (next.size() > MOST_FACTORS) {
            throw new IOException("a voter holds at most " + MOST_FACTORS + " second factors");
        }
        save(next);
        return before;
    }

    /** Judges a code and notes the result, in one step. Empty if the factor is not here. */
    public synchronized Optional<CodeCheck> check(String id, String code, List<Instant> clocks) throws IOException {
        HeldFactor factor = byId.get(id);
        if (factor == null) {
            return Optional.empty();
        }
        CodeCheck check = CodeCheck.of(factor, code, clocks);
        merge(List.of(factor.with(check.next())));
        return Optional.of(check);
    }

    /** Forgets the factors that were removed or replaced. One that a later list may name is kept. */
    public synchronized void retain(AccessList list) throws IOException {
        Set<String> named = list.factors().ids();
        Map<String, HeldFactor> next = new TreeMap<>(byId);
        next.entrySet()
                .removeIf(held ->
                        !named.contains(held.getKey()) && held.getValue().madeAfter() < list.version());
        save(next);
    }

    private void save(Map<String, HeldFactor> next) throws IOException {
        if (!next.equals(byId)) {
            AtomicFile.replaceSecret(file, HeldFactor.text(next.values()));
            byId = next;
        }
    }
}
