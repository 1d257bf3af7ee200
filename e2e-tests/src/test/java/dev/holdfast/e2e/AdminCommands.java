package dev.holdfast.e2e;

import static dev.holdfast.e2e.AdminFacts.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.e2e.Ledger.Rows;
import dev.holdfast.e2e.TestCluster.Said;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Does one {@link AdminAct} to one guest through the command line, and tells the judges what the commands have reported. */
@NullMarked
final class AdminCommands {

    private static final List<String> KEYS =
            List.of("priority", "restart.maxRestarts", "restart.maxRelocations", "replication.keep");
    private static final Pattern BACKUP_ID = Pattern.compile("\\b[0-9a-f]{8}\\b");
    private static final int MOST_DISKS = 4;
    private static final int MOST_SNAPSHOTS = 3;

    private final Administrator admin;
    private final Ledger ledger;
    private final GuestState seen;
    private final String name;
    private final Random random;

    AdminCommands(Administrator admin, Ledger ledger, Random random) {
        this.admin = admin;
        this.ledger = ledger;
        this.seen = ledger.guest.state().orElseThrow();
        this.name = seen.name();
        this.random = random;
    }

    void run(AdminAct act) throws IOException {
        switch (act) {
            case SET -> set();
            case STOP -> request(random.nextBoolean() ? "stop" : "disable");
            case START -> request("start");
            case SWITCHOVER ->
                admin.run(
                        "guest", "switchover", name, "--to", otherNode(), random.nextInt(3) == 0 ? "--cold" : "--yes");
            case ROWS -> List.of(1, 2, 3, 4, 5).forEach(_ -> ledger.tryRow());
            case REPLICATE -> admin.run("replicate", "now", name);
            case PAUSE -> pause();
            case SNAPSHOT -> snapshot();
            case ROLL_BACK -> rollBack();
            case BACKUP -> backUp();
            case PROVE -> prove();
            case RESTORE -> restore();
            case CLONE -> cloneIt();
            case ADD_DISK, GROW_DISK, REMOVE_DISK, CHANGE_CARDS -> changeHardware(act);
            case ATTACH_DISK, DELETE_DISK -> useUnusedDisk(act);
            case RELOAD -> admin.run("node", "reload", ownNode());
            case RENAME -> rename();
            case MAKE_ANEW -> makeAnew();
            case MAINTENANCE -> admin.hosts.maintain(ownNode());
            case PULL_THE_PLUG -> admin.hosts.pullThePlug(random.nextInt(3) > 0 ? ownNode() : otherNode());
            case REPLACE_HOST -> admin.hosts.replace(ownNode());
        }
    }

    /** Runs a command that promises those facts if it succeeds. */
    private boolean change(Map<String, ?> facts, String... command) {
        int code = admin.run(command).code();
        if (code == ExitCode.OK) {
            facts.forEach((key, value) -> admin.facts.isDone(ledger.guest, key, value));
        } else if (code == ExitCode.NO_ANSWER) {
            facts.forEach((key, value) -> admin.facts.isPerhapsDone(ledger.guest, key, value));
        }
        return code == ExitCode.OK;
    }

    private String ownNode() {
        return seen.lastWriter().node();
    }

    private String otherNode() {
        return any(AdminHosts.NODES.stream()
                .filter(node -> !node.equals(ownNode()))
                .toList());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void set() {
        String key = any(KEYS);
        int value = random.nextInt(10, 50);
        change(Map.of(key, value), "guest", "set", name, key + "=" + value);
    }

    private boolean request(String verb) {
        RequestedState wanted = switch (verb) {
            case "start" -> RequestedState.STARTED;
            case "stop" -> RequestedState.STOPPED;
            default -> RequestedState.DISABLED;
        };
        return change(Map.of("requested", wanted), "guest", verb, name);
    }

    private void pause() {
        if (admin.run("replicate", "pause", name).code() == ExitCode.OK) {
            ledger.tryRow();
            admin.require("replicate", "resume", name);
        }
    }

    private void snapshot() {
        if (ledger.snapshots.size() >= MOST_SNAPSHOTS) {
            String old = any(List.copyOf(ledger.snapshots.keySet()));
            ledger.snapshots.remove(old);
            change(Map.of("snapshot " + old, ABSENT), "guest", "snapshot", name, old, "--delete");
        }
        String snapshot = "s" + admin.nextNumber();
        Rows before = ledger.rows();
        if (change(Map.of("snapshot " + snapshot, true), "guest", "snapshot", name, snapshot)) {
            ledger.snapshots.put(snapshot, ledger.since(before));
        }
    }

    /** A stopped guest goes back at its next start, so it is started. */
    private void rollBack() {
        if (!ledger.snapshots.isEmpty()) {
            Map.Entry<String, Rows> snapshot = any(List.copyOf(ledger.snapshots.entrySet()));
            if (admin.run("guest", "rollback", name, snapshot.getKey(), "--yes").code() == ExitCode.OK) {
                ledger.expect(snapshot.getValue());
                request("start");
            }
        }
    }

    private void backUp() {
        Rows before = ledger.rows();
        Said said = admin.run("backup", "now", name);
        if (said.code() == ExitCode.OK) {
            Matcher id = BACKUP_ID.matcher(said.text());
            assertThat(id.find()).as("an id in: " + said.text()).isTrue();
            ledger.backups.put(id.group(), ledger.since(before));
        }
    }

    private void prove() {
        if (!ledger.backups.isEmpty()) {
            admin.prove(name, any(List.copyOf(ledger.backups.keySet())));
        }
    }

    /** Without a backup of its own choice, it takes the command's. That must be a state of this guest, or be refused. */
    private void restore() {
        List<String> command =
                new ArrayList<>(List.of("backup", "restore", name, "--replace", "--why", "test", "--node", ownNode()));
        Rows expected = ledger.anyEarlier();
        if (!ledger.backups.isEmpty()) {
            Map.Entry<String, Rows> backup = any(List.copyOf(ledger.backups.entrySet()));
            command.addAll(List.of("--backup", backup.getKey()));
            expected = backup.getValue();
        }
        boolean isRestored = change(Map.of("requested", RequestedState.STARTED), command.toArray(String[]::new));
        assertThat(isRestored || ledger.backups.isEmpty())
                .as("rule 5: a backup of %s is restored", name)
                .isTrue();
        if (isRestored) {
            ledger.expect(expected);
        }
    }

    private void cloneIt() {
        if (!ledger.snapshots.isEmpty()) {
            Map.Entry<String, Rows> snapshot = any(List.copyOf(ledger.snapshots.entrySet()));
            String copy = "copy-" + admin.nextNumber();
            String node = seen.snapshot(snapshot.getKey()).orElseThrow().nodes().stream()
                    .findFirst()
                    .orElse(ownNode());
            if (admin.run("guest", "clone", name, snapshot.getKey(), copy, "--node", node)
                            .code()
                    == ExitCode.OK) {
                admin.require("guest", "start", copy);
                snapshot.getValue().require(countOf(copy), copy);
                assertThat(admin.guest(copy).orElseThrow().spec().replication().isSynchronous())
                        .as("rule 4: a copy on one node wants no mirror")
                        .isFalse();
                admin.remove(copy);
            }
        }
    }

    private int countOf(String copy) {
        OptionalInt[] count = {OptionalInt.empty()};
        admin.await(copy + " answers", () -> {
            count[0] = admin.guest(copy)
                    .map(guest -> ledger.guest.ask(guest, false))
                    .orElse(OptionalInt.empty());
            return count[0].isPresent();
        });
        return count[0].getAsInt();
    }

    private void changeHardware(AdminAct act) {
        if (!ledger.guest.isMachine()) {
            set();
            return;
        }
        List<MachineDisk> disks = seen.spec().machine().disks();
        if (act == AdminAct.CHANGE_CARDS) {
            changeCards();
        } else if (act == AdminAct.GROW_DISK) {
            long mebibytes = (disks.get(1).sizeBytes() >> 20) + 1;
            change(
                    Map.of("disk ledger.raw", mebibytes),
                    "guest",
                    "set",
                    name,
                    "machine.disks.1.size=" + mebibytes + "MiB");
        } else if (act == AdminAct.ADD_DISK && disks.size() < MOST_DISKS) {
            String file = "data" + admin.nextNumber() + ".raw";
            change(Map.of("disk " + file, 2), "guest", "add-disk", name, file, "2MiB");
        } else if (act == AdminAct.REMOVE_DISK && disks.size() > 2) {
            String rest = disks.stream()
                    .filter(disk -> disk != disks.get(2))
                    .map(AdminCommands::text)
                    .collect(Collectors.joining(", "));
            ledger.identity().isTakenOut(disks.get(2).file());
            change(Map.of("disk " + disks.get(2).file(), ABSENT), "guest", "set", name, "machine.disks=[" + rest + "]");
        }
    }

    private void useUnusedDisk(AdminAct act) {
        for (String file : seen.unusedDisks().keySet().stream().limit(1).toList()) {
            if (act == AdminAct.DELETE_DISK) {
                admin.run("guest", "delete-disk", name, file, "--yes");
            } else {
                change(Map.of("disk " + file, 0), "guest", "attach-disk", name, file);
            }
        }
    }

    /** As a person types it, without the serial number. */
    private static String text(MachineDisk disk) {
        String size = disk.sizeBytes() == null ? "" : ", size: %dMiB".formatted(disk.sizeBytes() >> 20);
        return "{file: %s, kind: %s, bus: virtio%s}"
                .formatted(disk.file(), disk.kind().name().toLowerCase(Locale.ROOT), size);
    }

    /** Takes the first of two cards out, or puts a new one before the only one. */
    private void changeCards() {
        List<String> ports = seen.spec().machine().network().stream()
                .map(card -> card.forward())
                .flatMap(forward -> forward.entrySet().stream())
                .map(forward -> forward.getKey() + ": " + forward.getValue())
                .collect(Collectors.toCollection(ArrayList::new));
        boolean removes = ports.size() > 1;
        String port = removes ? ports.removeFirst().split(":")[0] : String.valueOf(10_000 + admin.nextNumber());
        if (!removes) {
            ports.addFirst(port + ": 80");
        }
        String cards = ports.stream().map("{forward: {%s}}"::formatted).collect(Collectors.joining(", "));
        change(
                Map.of("card " + port, removes ? ABSENT : true),
                "guest",
                "set",
                name,
                "machine.network=[" + cards + "]");
    }

    private void rename() {
        String next = ledger.guest.kind.name().toLowerCase(Locale.ROOT) + "-" + admin.nextNumber();
        change(Map.of("name", next), "guest", "rename", name, next, "--yes");
    }

    private void makeAnew() throws IOException {
        admin.remove(name);
        admin.add(ledger, name);
        admin.facts.forget();
    }

    /** Whether nothing is under way for that guest. */
    static boolean isSettled(GuestState guest) {
        boolean answers = guest.phase() instanceof GuestPhase.Running running && running.answering();
        boolean isStill = guest.move() == null && guest.openMigration().isEmpty() && guest.replacement() == null;
        return Set.of(RequestedState.STOPPED, RequestedState.DISABLED).contains(guest.requested())
                ? guest.runners().isEmpty()
                : answers && isStill;
    }
}
