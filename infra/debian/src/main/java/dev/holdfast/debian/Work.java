package dev.holdfast.debian;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Software of others that a package holds.
 *
 * @param purl its package URL without a version, such as {@code pkg:maven/org.apache.avro/avro}
 * @param version empty if the jar that holds it does not tell
 * @param location the installed file or folder; {@code !/} leads into a jar
 * @param licences SPDX identifiers
 * @param texts the licences and notices that it brings, by their paths
 */
record Work(
        String purl,
        Optional<String> version,
        String location,
        List<String> licences,
        Optional<String> copyright,
        Optional<String> homepage,
        Map<String, String> texts) {

    String name() {
        return purl.substring(purl.lastIndexOf('/') + 1);
    }

    Optional<String> group() {
        String[] parts = purl.split("/");
        return parts.length > 2 ? Optional.of(parts[1].replace("%40", "@")) : Optional.empty();
    }

    String purlWithVersion() {
        return purl + version.map(known -> "@" + known.replace("+", "%2B")).orElse("");
    }
}
