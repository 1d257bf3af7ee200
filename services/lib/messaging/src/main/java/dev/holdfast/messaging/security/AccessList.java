package dev.holdfast.messaging.security;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Whom a cluster trusts and whom it refuses. Nothing in it is secret. Each version is one JSON record on {@link AccessTopic}, and
 * each node keeps the newest as a file: it is needed before the log can be read.
 *
 * @param authorities certificates, PEM; the last one signs from now on
 * @param authorityNodes for each authority the node whose machine holds its key; empty if that is no node's
 * @param issuers by node the certificate with which it signs its own, PEM; only after the authority was renewed
 * @param shutOut by node the {@link NodeCertificate#fingerprint}s of its machines that are refused
 * @param revoked serial numbers of refused certificates, hex
 * @param certificateSeconds how long the certificates last that nodes make themselves
 * @param encryptedCopies false in a cluster of the first release, until all its nodes are known to speak TLS
 */
public record AccessList(
        Revision revision,
        List<String> authorities,
        List<String> authorityNodes,
        Map<String, String> issuers,
        Map<String, List<String>> shutOut,
        List<String> revoked,
        Map<String, Person> people,
        long certificateSeconds,
        boolean encryptedCopies,
        SecondFactors factors,
        Map<String, Program> programs) {

    public static final Duration DEFAULT_LIFETIME = Duration.ofDays(2 * 365);

    /** Of a cluster that has none yet. */
    public static final AccessList NONE = new AccessList(
            new Revision(0, "", "", ""), List.of(), List.of(), Map.of(), Map.of(), List.of(), Map.of(),
            DEFAULT_LIFETIME.toSeconds(), false, SecondFactors.NONE, Map.of());

    private static final int MOST_AUTHORITIES = 8;
    private static final int MOST_REVOKED = 2000;
    private static final int MOST_PEOPLE = 200;
    private static final int MOST_PROGRAMS = 20;
    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** Who made a version, when (ISO 8601), and what it changes. Version 0 is not on the log. */
    public record Revision(long version, String who, String at, String change) {}

    /** @throws IllegalArgumentException past a limit */
    public AccessList {
        Objects.requireNonNull(revision);
        authorityNodes = List.copyOf(authorityNodes);
        authorities = List.copyOf(authorities);
        issuers = Collections.unmodifiableMap(new TreeMap<>(issuers));
        shutOut = Collections.unmodifiableMap(new TreeMap<>(shutOut));
        revoked = List.copyOf(revoked);
        people = Collections.unmodifiableMap(new TreeMap<>(people));
        factors = Objects.requireNonNullElse(factors, SecondFactors.NONE).onlyOf(people.keySet());
        programs = Collections.unmodifiableMap(new TreeMap<>(Objects.requireNonNullElse(programs, Map.of())));
        requireAtMost(authorities.size(), MOST_AUTHORITIES, "authorities", "'./holdfast security authority retire' ends the old ones");
        requireAtMost(revoked.size(), MOST_REVOKED, "revoked certificates", "renew the authority and retire the old one instead");
        requireAtMost(people.size(), MOST_PEOPLE, "people", "remove some with './holdfast security user remove'");
        requireAtMost(programs.size(), MOST_PROGRAMS, "programs", "remove some with './holdfast security user remove'");
    }

    private static void requireAtMost(int count, int most, String what, String remedy) {
        if (count > most) {
            throw new IllegalArgumentException("a cluster has at most " + most + " " + what + ": " + remedy);
        }
    }

    /** Where the list lies that belongs to a file of trusted authorities. */
    public static Path beside(Path authority) {
        return authority.resolveSibling("access.json");
    }

    /** {@link #NONE} if there is no such file. */
    public static AccessList read(Path file) throws IOException {
        try {
            return Files.exists(file) ? parse(Files.readAllBytes(file)) : NONE;
        } catch (JsonProcessingException broken) {
            throw new IOException(file + " holds no access list; copy it from another node: " + broken.getOriginalMessage(), broken);
        }
    }

    static AccessList parse(byte[] json) throws IOException {
        return Optional.ofNullable(JSON.readValue(json, AccessList.class)).orElseThrow(() -> new IOException("no access list"));
    }

    /** An older release writes a list without the second factors or the programs, which must not end them. */
    static AccessList parse(byte[] json, AccessList before) throws IOException {
        AccessList read = parse(json);
        JsonNode written = JSON.readTree(json);
        return read.with(written.has("factors") ? read.factors() : before.factors())
                .withPrograms(written.has("programs") ? read.programs() : before.programs());
    }

    public String json() {
        try {
            return JSON.writeValueAsString(this);
        } catch (JsonProcessingException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    public long version() {
        return revision.version();
    }

    public Duration lifetime() {
        return Duration.ofSeconds(certificateSeconds);
    }

    /** Whether the machine with this public key (X.509, base64) is refused. */
    public boolean shutsOut(String node, String key) {
        return shutOut.getOrDefault(node, List.of()).contains(NodeCertificate.fingerprint(key));
    }

    public AccessList with(Revision next) {
        return new AccessList(
                next, authorities, authorityNodes, issuers, shutOut, revoked, people, certificateSeconds, encryptedCopies, factors, programs);
    }

    /** The node that holds the key of the newest authority; empty if none does. */
    public String authorityNode() {
        return authorityNodes.isEmpty() ? "" : authorityNodes.getLast();
    }

    /** @param next all but the last are among the present ones @param node holds the key of the last */
    public AccessList withAuthorities(List<String> next, String node) {
        List<String> nodes = next.stream()
                .map(each -> each.equals(next.getLast()) ? node : authorityNodes.get(authorities.indexOf(each)))
                .toList();
        return new AccessList(
                revision, next, nodes, issuers, shutOut, revoked, people, certificateSeconds, encryptedCopies, factors, programs);
    }

    public AccessList withIssuers(Map<String, String> next) {
        return new AccessList(
                revision, authorities, authorityNodes, next, shutOut, revoked, people, certificateSeconds, encryptedCopies, factors, programs);
    }

    /** @param key the public key of the node's machine: X.509, base64 */
    public AccessList withShutOut(String node, String key) {
        Map<String, List<String>> next = new TreeMap<>(shutOut);
        next.put(node, plus(shutOut.getOrDefault(node, List.of()), NodeCertificate.fingerprint(key)));
        return new AccessList(
                revision, authorities, authorityNodes, issuers, next, revoked, people, certificateSeconds, encryptedCopies, factors, programs);
    }

    public AccessList withRevoked(BigInteger serial) {
        List<String> next = plus(revoked, serial.toString(16));
        return new AccessList(
                revision, authorities, authorityNodes, issuers, shutOut, next, people, certificateSeconds, encryptedCopies, factors, programs);
    }

    /** @param person empty to remove the name */
    public AccessList withPerson(String name, Optional<Person> person) {
        Map<String, Person> next = new TreeMap<>(people);
        next.compute(name, (_, _) -> person.orElse(null));
        return new AccessList(
                revision, authorities, authorityNodes, issuers, shutOut, revoked, next, certificateSeconds, encryptedCopies, factors, programs);
    }

    public AccessList withLifetime(Duration next) {
        return new AccessList(
                revision, authorities, authorityNodes, issuers, shutOut, revoked, people, next.toSeconds(), encryptedCopies, factors, programs);
    }

    public AccessList withEncryptedCopies() {
        return new AccessList(
                revision, authorities, authorityNodes, issuers, shutOut, revoked, people, certificateSeconds, true, factors, programs);
    }

    public AccessList with(SecondFactors next) {
        return new AccessList(
                revision, authorities, authorityNodes, issuers, shutOut, revoked, people, certificateSeconds, encryptedCopies, next, programs);
    }

    /** @param program empty to remove the name */
    public AccessList withProgram(String name, Optional<Program> program) {
        Map<String, Program> next = new TreeMap<>(programs);
        next.compute(name, (_, _) -> program.orElse(null));
        return withPrograms(next);
    }

    private AccessList withPrograms(Map<String, Program> next) {
        return new AccessList(
                revision, authorities, authorityNodes, issuers, shutOut, revoked, people, certificateSeconds, encryptedCopies, factors, next);
    }

    private static List<String> plus(List<String> some, String more) {
        return Stream.concat(some.stream(), Stream.of(more)).distinct().toList();
    }
}
