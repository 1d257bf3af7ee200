package dev.holdfast.cluster.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What this build knows of releases. */
public final class Releases {

    /** The version in the POM. */
    public static final Version CURRENT = readCurrent();

    /**
     * The oldest release whose nodes can run beside this one, and to which a node can go back before {@code schemas register}.
     * Raise it when this release stops speaking with older nodes. Their stopped folders must still open.
     * The package's {@code preinst} names the same release.
     */
    public static final Version OLDEST_PEER = Version.parse("0.4");

    /** The releases that report no version, newest first. The list is complete. */
    static final List<Unnumbered> UNNUMBERED = List.of(
            new Unnumbered(Version.parse("0.3"), 1885508144), // replica.commands, version 2
            new Unnumbered(Version.parse("0.2"), 1941388931), // fence.reports, version 3
            new Unnumbered(Version.parse("0.1"), 1450152191)); // dead.letters, version 1

    /** A release, and the id of a schema that it was the first to know. */
    record Unnumbered(Version version, int schemaId) {}

    private Releases() {}

    private static Version readCurrent() {
        try (InputStream text = Releases.class.getResourceAsStream("version.txt")) {
            return Version.parse(new String(text.readAllBytes(), StandardCharsets.UTF_8).strip());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
