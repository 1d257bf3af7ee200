package dev.holdfast.operations.apply;

import dev.holdfast.core.guest.GuestLimit;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.guest.WantedGuest;
import dev.holdfast.operations.imports.CloudImageSource;
import dev.holdfast.operations.imports.TextFile;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.spec.yaml.Problem;
import dev.holdfast.spec.yaml.YamlSection;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the guests of a folder. Folders below it are not read, so they can hold images and user-data. */
public final class GuestFolder {
    /** Each guest of a full cluster may have its user-data and its network-config beside it. */
    private static final int MOST_FILES = 3 * GuestLimit.MOST;

    private static final Pattern YAML = Pattern.compile("(?i)[^.].*\\.ya?ml");

    private final Function<String, List<String>> commandInForce;
    private final List<GuestFile> files = new ArrayList<>();
    private final Map<Path, List<String>> problems = new TreeMap<>();

    /** Files that a section cloudInit names are no guests, whatever their names end in. */
    private final Set<Path> named = new HashSet<>();

    private GuestFolder(Function<String, List<String>> commandInForce) {
        this.commandInForce = commandInForce;
    }

    /**
     * The guests in the order of their files' names.
     *
     * @throws Failure naming each file and field that is wrong
     */
    public static List<GuestFile> read(Path folder, ClusterState state) {
        GuestFolder reader = new GuestFolder(guest -> state.guests().get(guest) instanceof GuestState known
                ? known.spec().command()
                : List.of());
        list(folder).forEach(reader::read);
        reader.problems
                .keySet()
                .removeIf(file -> reader.named.contains(file.toAbsolutePath().normalize()) || isUserData(file));
        reader.findDuplicates();
        ApplyPlan.refuseIfAny(
                reader.problems.values().stream().flatMap(List::stream).toList());
        if (reader.files.isEmpty()) {
            throw Failure.badInput(folder + " has no guest file. A guest file's name ends in .yaml or .yml");
        }
        return reader.files;
    }

    private static List<Path> list(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw Failure.badInput(folder + " is not a folder. Name the folder that holds the guests' files");
        }
        try (Stream<Path> all = Files.list(folder)) {
            List<Path> found = all.filter(
                            file -> YAML.matcher(file.getFileName().toString()).matches() && !Files.isDirectory(file))
                    .limit(MOST_FILES + 1)
                    .sorted()
                    .toList();
            if (found.size() > MOST_FILES) {
                throw Failure.badInput(folder + " has more than " + MOST_FILES + " YAML files. A cluster has at most "
                        + GuestLimit.MOST + " guests");
            }
            return found;
        } catch (IOException unreadable) {
            throw Failure.badInput(folder + " cannot be read: " + unreadable.getMessage());
        }
    }

    private static boolean isUserData(Path file) {
        try {
            return TextFile.read(file).stripLeading().startsWith("#cloud-config");
        } catch (Failure unreadable) {
            return false;
        }
    }

    private void read(Path file) {
        List<YamlSection> top = new ArrayList<>();
        List<CloudImageSource> images = new ArrayList<>();
        GuestSpecReading reading = GuestSpecFile.read(file, commandInForce, fields -> {
            top.add(fields);
            fields.section(GuestSpecFile.CLOUD_INIT)
                    .flatMap(section -> CloudImageSource.read(
                            section,
                            Objects.requireNonNull(file.toAbsolutePath().getParent())))
                    .ifPresent(images::add);
        });
        images.forEach(image -> Stream.of(image.userData(), image.networkConfig())
                .filter(Objects::nonNull)
                .forEach(named::add));
        switch (reading) {
            case GuestSpecReading.Accepted(GuestSpec spec) ->
                accept(file, spec, top.getFirst(), images.isEmpty() ? null : images.getFirst());
            case GuestSpecReading.Refused(List<Problem> found) ->
                problems.put(file, found.stream().map(Problem::toString).toList());
        }
    }

    private void accept(Path file, GuestSpec spec, YamlSection fields, @Nullable CloudImageSource image) {
        try {
            files.add(new GuestFile(
                    file, WantedGuest.of(image == null ? spec : CloudImageSource.withDisc(spec), fields), image));
        } catch (Failure | InvalidGuestSpec refused) {
            problems.put(file, List.of(file + ": " + refused.getMessage()));
        }
    }

    private void findDuplicates() {
        Map<String, Path> first = new HashMap<>();
        for (GuestFile file : files) {
            Path other = first.putIfAbsent(file.guest(), file.path());
            if (other != null) {
                problems.put(
                        file.path(),
                        List.of(file.path() + ": name '" + file.guest() + "' is also in " + other
                                + ". Keep one of the files"));
            }
        }
    }
}
