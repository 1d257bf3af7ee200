package dev.holdfast.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OutOfMemoryOrderTest {

    private final Map<String, Process> guests = new TreeMap<>();

    @AfterEach
    void end() {
        guests.values().forEach(Process::destroyForcibly);
    }

    @Test
    void onlyTheLowestPriorityEndsFirstAndOnlyBesideAHigherOne() throws IOException {
        for (String guest : List.of("db", "mail", "test")) {
            guests.put(guest, new ProcessBuilder("sleep", "60").start());
        }

        assertThat(endingFirst(Map.of("db", 50, "mail", 0, "test", -10))).containsExactly("test");
        assertThat(endingFirst(Map.of("db", 50, "mail", 0, "test", 0))).containsExactly("mail", "test");
        assertThat(endingFirst(Map.of("db", 0, "mail", 0, "test", 0))).isEmpty();
    }

    private List<String> endingFirst(Map<String, Integer> priorities) throws IOException {
        OutOfMemoryOrder.apply(priorities, guest -> List.of(guests.get(guest).pid()));
        List<String> first = new ArrayList<>();
        for (Map.Entry<String, Process> guest : guests.entrySet()) {
            if (Files.readString(Path.of("/proc/" + guest.getValue().pid() + "/oom_score_adj"))
                    .strip()
                    .equals("1000")) {
                first.add(guest.getKey());
            }
        }
        return first;
    }
}
