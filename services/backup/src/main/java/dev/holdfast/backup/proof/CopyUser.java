package dev.holdfast.backup.proof;

import dev.holdfast.backup.Progress;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineUser;
import dev.holdfast.host.process.Account;
import dev.holdfast.host.process.AccountLookup;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.qemu.command.MachineProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Whom a copy runs as. Inside its user namespace it has the guest's numbers. On a node that runs as root, these stand for
 * numbers that no account of the node has, and the restored files are moved there too. Elsewhere they stand for the node's user.
 *
 * @param account as the copy sees itself
 * @param name for {@code USER} and {@code LOGNAME}
 * @param shifted whether the node runs as root
 */
record CopyUser(Account account, String name, boolean shifted) {

    /** The range that systemd leaves unused, above that of containers (UIDS-GIDS of systemd). */
    private static final int FIRST = 0x7000_0000;

    private static final int COUNT = 0x0ffe_0000;
    private static final int NOBODY = 65_534;

    static CopyUser of(GuestSpec spec) throws IOException, NotProven {
        boolean root = NativeCalls.effectiveUser() == 0;
        if (MachineUser.chosen(spec).isEmpty()) {
            long user = root && spec.machine() != null
                    ? MachineUser.assigned(spec).orElse(MachineProgram.USER)
                    : NativeCalls.effectiveUser();
            return new CopyUser(new Account(user, user, List.of()), System.getProperty("user.name"), root);
        }
        Account account = AccountLookup.of(spec.runAs());
        if (root && Math.max(account.user(), account.group()) >= COUNT) {
            throw new NotProven("a proof needs a user and a group with numbers below " + COUNT
                    + ": give the guest another account");
        }
        List<Long> groups =
                account.groups().stream().filter(group -> group < COUNT).toList();
        return new CopyUser(
                new Account(account.user(), account.group(), groups),
                spec.runAs().user(),
                root);
    }

    /** The user's number where the copy's network is set up. */
    long outside() {
        return shifted ? FIRST + account.user() : 0;
    }

    /** Gives a new user namespace its numbers (user_namespaces(7)). */
    void map(int pid) throws IOException {
        for (String file : List.of("uid_map", "gid_map")) {
            Files.writeString(
                    Path.of("/proc/" + pid, file), "0 " + FIRST + " " + COUNT + "\n", StandardOpenOption.WRITE);
        }
    }

    /**
     * Lets the copy see the owners that the guest saw. What is root's goes to the account, as at a guest's first start. It
     * follows no link.
     *
     * @param all give everything to the account
     */
    void own(Path folder, boolean all, Progress progress) throws IOException, InterruptedException {
        if (!shifted) {
            return;
        }
        long bytes = 0;
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                Map<String, Object> facts = Files.readAttributes(file, "unix:uid,gid,size", LinkOption.NOFOLLOW_LINKS);
                int user = (Integer) facts.get("uid");
                boolean given = all || user == 0;
                Files.setAttribute(
                        file, "unix:uid", shift(given ? (int) account.user() : user), LinkOption.NOFOLLOW_LINKS);
                int group = given ? (int) account.group() : (Integer) facts.get("gid");
                Files.setAttribute(file, "unix:gid", shift(group), LinkOption.NOFOLLOW_LINKS);
                bytes += (Long) facts.get("size");
                progress.at("preparing the copy", bytes, 0);
            }
        }
    }

    /** A file with several names comes here again. */
    private static int shift(int number) {
        if (number >= FIRST && number < FIRST + COUNT) {
            return number;
        }
        return FIRST + (number >= 0 && number < COUNT ? number : NOBODY);
    }
}
