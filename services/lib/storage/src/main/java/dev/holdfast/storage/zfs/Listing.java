package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.GuestState.Dataset;
import dev.holdfast.storage.zfs.GuestState.Mark;
import dev.holdfast.storage.zfs.GuestState.Snap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code zfs get -r} lists, each for itself.
 *
 * @param datasets file systems and block devices by name
 * @param snapshots in the order in which they came into being; whether those of their children are there is not looked at
 * @param marks bookmarks, in the same order
 */
record Listing(Map<String, Dataset> datasets, List<Snap> snapshots, List<Mark> marks) {

    /** A property and whether it was set here, not inherited. */
    private record Value(String text, boolean own) {}

    /** @param lines of {@code zfs get -Hp -r -o name,property,value,source} */
    static Listing parse(List<String> lines) {
        Map<String, Map<String, Value>> said = new LinkedHashMap<>();
        for (String line : lines) {
            String[] fields = line.split("\t", -1);
            if (!fields[2].equals("-")) {
                boolean own = fields[3].equals("local") || fields[3].equals("received") || fields[3].equals("-");
                said.computeIfAbsent(fields[0], name -> new HashMap<>()).put(fields[1], new Value(fields[2], own));
            }
        }
        Map<String, Dataset> datasets = new LinkedHashMap<>();
        List<Snap> snapshots = new ArrayList<>();
        List<Mark> marks = new ArrayList<>();
        said.forEach((name, values) -> {
            switch (values.get("type").text()) {
                case "filesystem", "volume" -> datasets.put(name, new Dataset(name, dataset(values)));
                case "snapshot" -> snapshots.add(snap(name, values));
                case "bookmark" -> marks.add(mark(name, values));
                // What a later ZFS may have besides is none of ours.
                default -> { }
            }
        });
        snapshots.sort(Comparator.comparingLong(Snap::createdTxg));
        marks.sort(Comparator.comparingLong(Mark::createdTxg));
        return new Listing(datasets, List.copyOf(snapshots), List.copyOf(marks));
    }

    private static Map<String, String> dataset(Map<String, Value> values) {
        Map<String, String> properties = new HashMap<>();
        values.forEach((property, value) -> {
            // Ours say something of the dataset they were set on; a parent's would mislead.
            if (value.own() || !property.startsWith("holdfast:")) {
                properties.put(property, value.text());
            }
        });
        return properties;
    }

    private static Snap snap(String fullName, Map<String, Value> values) {
        int at = fullName.indexOf('@');
        return new Snap(
                fullName.substring(0, at),
                fullName.substring(at + 1),
                values.get("guid").text(),
                Long.parseLong(values.get("createtxg").text()),
                Integer.parseInt(values.getOrDefault("userrefs", new Value("0", true)).text()),
                Long.parseLong(values.get("referenced").text()),
                identity(values.get(GuestState.SNAPSHOT)),
                children(values.get(GuestState.CHILDREN)));
    }

    private static List<Child> children(Value value) {
        try {
            return value == null || !value.own() ? List.of() : Child.decode(value.text());
        } catch (IllegalArgumentException damaged) {
            return List.of();
        }
    }

    private static Mark mark(String fullName, Map<String, Value> values) {
        int hash = fullName.indexOf('#');
        return new Mark(
                fullName.substring(0, hash),
                fullName.substring(hash + 1),
                values.get("guid").text(),
                Long.parseLong(values.get("createtxg").text()));
    }

    private static Optional<Identity> identity(Value value) {
        try {
            return Optional.ofNullable(value).filter(Value::own).map(own -> Identity.decode(own.text()));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }
}
