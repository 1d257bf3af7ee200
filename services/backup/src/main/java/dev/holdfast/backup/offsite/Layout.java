package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.Catalogue;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;

/** The paths in a copy: the files of restic's repositories without their locks, the manifests, and the files of checks. */
final class Layout {

    static final String MANIFESTS = "_copies/";
    static final String CHECKS = "_checks/";
    static final String MORE_MEMORY = "Give the command more memory, as with HOLDFAST_JAVA_OPTS=-Xmx4g";

    private static final Pattern REPOSITORY = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}|" + Catalogue.NAME);
    private static final Pattern OF_REPOSITORY =
            Pattern.compile("(?:" + REPOSITORY + ")/(?:config|(?:keys|index|snapshots|data/[0-9a-f]{2})/[0-9a-f]{64})");
    private static final Pattern OWN = Pattern.compile("(?:" + MANIFESTS + "|" + CHECKS + ")\\d{8}T\\d{9}Z");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssSSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Layout() {}

    static boolean has(String path) {
        return isOfRepository(path) || OWN.matcher(path).matches();
    }

    static boolean hasFolder(String name) {
        return isRepository(name) || MANIFESTS.equals(name + "/");
    }

    static boolean isRepository(String name) {
        return REPOSITORY.matcher(name).matches();
    }

    static boolean isOfRepository(String path) {
        return OF_REPOSITORY.matcher(path).matches();
    }

    /** The path of a manifest or a check. */
    static String named(String folder, Instant at) {
        return folder + TIME.format(at);
    }
}
