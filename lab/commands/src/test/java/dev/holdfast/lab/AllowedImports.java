package dev.holdfast.lab;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The file of allowed imports: for each room, the rooms and libraries that it may use. */
record AllowedImports(Map<String, List<String>> rooms) {

    private static final String OURS = "dev.holdfast.";

    static AllowedImports parse(String text) {
        Map<String, List<String>> rooms = new TreeMap<>();
        List<String> allowed = null;
        for (String word : text.replaceAll("#.*", "").strip().split("\\s+")) {
            if (word.endsWith(":")) {
                allowed = new ArrayList<>();
                rooms.put(word.substring(0, word.length() - 1), allowed);
            } else {
                allowed.add(word);
            }
        }
        return new AllowedImports(rooms);
    }

    /** Whether code in that package may use the class of that name. A package without a room may use nothing. */
    boolean allows(String from, String name) {
        Optional<String> own = roomOf(from);
        if (own.isEmpty()) {
            return false;
        }
        List<String> allowed = rooms.get(own.get());
        if (!name.startsWith(OURS)) {
            return isIn(name, "java")
                    || isIn(name, "javax")
                    || isIn(name, "org.jspecify")
                    || allowed.stream().anyMatch(each -> isIn("/" + name, each));
        }
        return roomOf(name)
                .filter(room -> room.equals(own.get())
                        || allowed.contains(room)
                        || allowed.contains(room.split("\\.")[0] + ".*"))
                .isPresent();
    }

    private Optional<String> roomOf(String name) {
        return rooms.keySet().stream()
                .filter(room -> isIn(name, OURS + room))
                .max(Comparator.comparingInt(String::length));
    }

    private static boolean isIn(String name, String parent) {
        return (name + ".").startsWith(parent + ".");
    }
}
