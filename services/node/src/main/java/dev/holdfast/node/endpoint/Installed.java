package dev.holdfast.node.endpoint;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.MachineUser;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RunAs;
import dev.holdfast.host.process.AccountLookup;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.spec.MaskedSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What guests need of this machine and what is there of it: so that a doctor can compare machines before one has to take
 * over from another. No program of a guest is run for it, not even for its version: the packages tell.
 */
final class Installed {

    static final String MISSING = "missing";

    /** A cluster is made for some hundred guests; what is beyond is left out. */
    private static final int MOST_PATHS = 500;

    private static final long MOST_HASHED = 64L * 1024 * 1024;
    private static final int MOST_PACKAGES = 8;
    private static final int ANSWERS_WITHIN_SECONDS = 5;

    /** What is made anew, or is the same everywhere. */
    private static final List<String> NO_MATTER = List.of("/dev/", "/proc/", "/sys/", "/run/", "/var/run/");
    private static final Set<String> SHELLS = Set.of("sh", "bash", "dash", "env", "/bin/sh", "/usr/bin/sh", "/bin/bash", "/usr/bin/env");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$?\\$\\{[^}]*}[\\w./+-]*");
    private static final Pattern PATH = Pattern.compile("(?<![\\w./+-])/[\\w.+-]+(?:/[\\w.+-]+)+");
    private static final List<String> USUAL_PATH =
            List.of("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin");

    private Installed() {}

    /**
     * One line of tab-separated fields each: {@code libc}; {@code commit} where starts of processes may fail for want of it, with
     * the free and the needed bytes; then {@code user} and {@code path} of guests: name, what, what is there.
     */
    static String text(Collection<GuestSpec> guests) {
        StringBuilder lines = new StringBuilder("libc\t\t\t").append(libc()).append('\n');
        CommitRoom.here().ifPresent(room ->
                lines.append("commit\t\t\t").append(room.free()).append(' ').append(room.needed()).append('\n'));
        Map<String, String> users = new HashMap<>();
        Map<String, String> versions = versions(guests.stream()
                .flatMap(guest -> paths(guest).stream()).distinct().limit(MOST_PATHS).toList());
        Set<String> secretFiles = guests.stream().flatMap(Installed::secretFiles).collect(Collectors.toSet());
        for (GuestSpec guest : guests) {
            if (MachineUser.chosen(guest).isPresent()) {
                line(lines, "user", guest, guest.runAs().user(), users.computeIfAbsent(guest.runAs().toString(), any -> user(guest)));
            }
            for (String path : paths(guest)) {
                if (versions.containsKey(path)) {
                    boolean isSecret = secretFiles.contains(path) && !versions.get(path).equals(MISSING);
                    line(lines, "path", guest, path, isSecret ? "there" : versions.get(path));
                }
            }
        }
        return lines.toString();
    }

    /** A line {@code keys} for each guest that can read the keys of a node that runs as that user. */
    static String keyReaders(Collection<GuestSpec> guests, int nodeUser) {
        StringBuilder lines = new StringBuilder();
        Map<RunAs, String> users = new HashMap<>();
        for (GuestSpec guest : guests) {
            // Root gives virtual machines an account of their own.
            boolean reads = MachineUser.chosen(guest).isEmpty()
                    ? guest.machine() == null || nodeUser != 0
                    : users.computeIfAbsent(guest.runAs(), _ -> user(guest)).startsWith(nodeUser + ":");
            if (reads) {
                line(lines, "keys", guest, "", "readable");
            }
        }
        return lines.toString();
    }

    private static Stream<String> secretFiles(GuestSpec guest) {
        String ofProbe = guest.probe() instanceof ProbeSpec.Sql sql ? sql.password() : null;
        return Stream.concat(guest.environment().values().stream(), Stream.ofNullable(ofProbe))
                .filter(value -> value.startsWith(Passwords.IN_FILE))
                .map(value -> value.substring(Passwords.IN_FILE.length()));
    }

    private static void line(StringBuilder lines, String kind, GuestSpec guest, String what, String there) {
        lines.append(kind).append('\t').append(guest.name()).append('\t').append(what).append('\t').append(there).append('\n');
    }

    private static String user(GuestSpec guest) {
        try {
            var account = AccountLookup.of(guest.runAs());
            return account.user() + ":" + account.group();
        } catch (InvalidGuestSpec unknown) {
            return MISSING;
        } catch (IOException noAnswer) {
            return "unknown: " + noAnswer.getMessage();
        }
    }

    /** Programs by their names, and whatever else is named by a whole path. */
    static Set<String> paths(GuestSpec written) {
        GuestSpec guest = MaskedSpec.of(written);
        List<String> texts = new ArrayList<>(guest.command());
        texts.addAll(guest.environment().values());
        Set<String> paths = new LinkedHashSet<>();
        program(guest, guest.command(), paths);
        if (guest.probe() instanceof ProbeSpec.Command probe) {
            program(guest, probe.command(), paths);
            texts.addAll(probe.command());
        }
        secretFiles(guest).forEach(texts::add);
        for (String text : texts) {
            Matcher found = PATH.matcher(PLACEHOLDER.matcher(text).replaceAll(" "));
            while (found.find()) {
                paths.add(found.group());
            }
        }
        paths.removeIf(path -> SHELLS.contains(path) || USUAL_PATH.contains(path) || NO_MATTER.stream().anyMatch(path::startsWith));
        return paths;
    }

    private static void program(GuestSpec guest, List<String> command, Set<String> paths) {
        if (command.isEmpty() || command.getFirst().contains("$") || SHELLS.contains(command.getFirst())) {
            return;
        }
        String name = command.getFirst();
        String path = guest.environment().get("PATH");
        SearchPath folders = SearchPath.of(path == null ? String.join(":", USUAL_PATH) : path);
        paths.add(name.contains("/") ? name : folders.find(name).map(Path::toString).orElse(name));
    }

    /** What is at each path. The tools of packages are asked once for all: each start of them costs. */
    private static Map<String, String> versions(List<String> paths) {
        Map<String, List<String>> owners = owners(paths);
        Set<String> few = new LinkedHashSet<>();
        owners.values().stream().filter(names -> names.size() <= MOST_PACKAGES).forEach(few::addAll);
        Map<String, String> packages = new HashMap<>();
        if (!few.isEmpty()) {
            List<String> command = new ArrayList<>(List.of("dpkg-query", "-W", "-f", "${Package} ${Version}\\n"));
            command.addAll(few);
            ask(command).forEach(line -> packages.put(line.split(" ", 2)[0], line));
        }
        Map<String, String> versions = new HashMap<>();
        for (String path : paths) {
            List<String> names = owners.getOrDefault(path, List.of());
            String known = names.stream().map(name -> packages.get(name.replaceAll(":.*", "")))
                    .filter(Objects::nonNull).distinct().sorted().collect(Collectors.joining(", "));
            versions.put(path, known.isEmpty() ? withoutPackage(path) : known);
        }
        return versions;
    }

    /** Names of Debian's packages by path. */
    private static Map<String, List<String>> owners(List<String> paths) {
        Map<String, String> aliases = new LinkedHashMap<>();
        for (String path : paths) {
            if (path.startsWith("/") && Files.exists(Path.of(path))) {
                aliases.put(path, path);
                String real = real(path);
                aliases.putIfAbsent(real, path);
                // Where /bin is a link to /usr/bin, packages know their files by either.
                aliases.putIfAbsent(real.startsWith("/usr/") ? real.substring("/usr".length()) : real, path);
            }
        }
        Map<String, List<String>> owners = new HashMap<>();
        if (!aliases.isEmpty()) {
            List<String> command = new ArrayList<>(List.of("dpkg-query", "-S"));
            command.addAll(aliases.keySet());
            for (String line : ask(command)) {
                int colon = line.indexOf(": /");
                if (colon > 0 && !line.startsWith("diversion") && aliases.containsKey(line.substring(colon + 2))) {
                    owners.computeIfAbsent(aliases.get(line.substring(colon + 2)), any -> new ArrayList<>())
                            .addAll(List.of(line.substring(0, colon).split(", ")));
                }
            }
        }
        return owners;
    }

    private static String withoutPackage(String named) {
        Path path = Path.of(named);
        if (!Files.exists(path)) {
            return MISSING;
        }
        String rpm = ask(List.of("rpm", "-qf", "--qf", "%{NAME} %{VERSION}-%{RELEASE}\\n", real(named))).stream()
                .filter(line -> !line.contains("not owned") && !line.startsWith("error"))
                .collect(Collectors.joining(", "));
        if (!rpm.isEmpty()) {
            return rpm;
        }
        try {
            return Files.isRegularFile(path) && Files.size(path) <= MOST_HASHED && isPublic(path) ? "sha256 " + hash(path) : "there";
        } catch (IOException unreadable) {
            return "unreadable";
        }
    }

    /** Everybody may ask for the hash, and could try out passwords against it. */
    private static boolean isPublic(Path file) throws IOException {
        return !Passwords.isName(file.getFileName().toString())
                && (Files.isExecutable(file) || Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ));
    }

    private static String real(String path) {
        try {
            return Path.of(path).toRealPath().toString();
        } catch (IOException gone) {
            return path;
        }
    }

    private static String libc() {
        return ask(List.of("getconf", "GNU_LIBC_VERSION")).stream().findFirst().orElse("unknown");
    }

    /** Its lines; none if there is no such program, or it does not answer. */
    private static List<String> ask(List<String> command) {
        try {
            return Command.of(command).within(Duration.ofSeconds(ANSWERS_WITHIN_SECONDS)).run().output().lines().toList();
        } catch (IOException notHere) {
            return List.of();
        }
    }

    private static String hash(Path file) throws IOException {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            try (InputStream in = new DigestInputStream(Files.newInputStream(file), sha)) {
                in.transferTo(OutputStream.nullOutputStream());
            }
            return HexFormat.of().formatHex(sha.digest(), 0, 6);
        } catch (NoSuchAlgorithmException never) {
            throw new IllegalStateException(never);
        }
    }
}
