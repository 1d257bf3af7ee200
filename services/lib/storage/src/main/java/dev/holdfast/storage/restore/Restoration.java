package dev.holdfast.storage.restore;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.capture.LiveFile;
import dev.holdfast.storage.manifest.Attributes;
import dev.holdfast.storage.volume.Failure;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;

/**
 * Gives files their owner, mode, time and extended attributes. What is refused, as a foreign owner is to a node that does
 * not run as root, is noted and does not keep a guest from its data.
 */
public final class Restoration {

    /** Set-user-id and set-group-id. */
    private static final int SET_ID = 06000;

    private final FileCalls calls;
    private String first;
    private int problems;

    public Restoration(FileCalls calls) {
        this.calls = calls;
    }

    /**
     * In an order that keeps each step from undoing another: a change of owner clears set-user-id and capabilities, a mode
     * may forbid attributes, and a list of rights has its say in the mode.
     *
     * @param name of the same file, as {@link FileCalls} takes it
     */
    public void give(Path path, String name, Attributes attributes) throws IOException {
        boolean owned = giveOwner(path, attributes);
        giveExtended(name, attributes.extended(), true);
        // Nobody else's program may run with the rights of whoever made the copy.
        int mode = owned ? attributes.mode() : attributes.mode() & ~SET_ID;
        Files.setAttribute(path, "unix:mode", mode);
        giveExtended(name, attributes.extended(), false);
        calls.setTime(name, attributes.mtime());
    }

    /** A symbolic link has no mode of its own. */
    public void giveToLink(Path path, String name, Attributes attributes) throws IOException {
        if (attributes.isComplete()) {
            giveOwner(path, attributes);
            giveExtended(name, attributes.extended(), true);
            calls.setTime(name, attributes.mtime());
        }
    }

    /** @return whether the file belongs to them now, or nobody knows to whom it belonged */
    private boolean giveOwner(Path path, Attributes attributes) throws IOException {
        if (!attributes.isComplete()) {
            return true;
        }
        int user = attributes.user();
        int group = attributes.group();
        Map<String, Object> now = Files.readAttributes(path, "unix:uid,gid", LinkOption.NOFOLLOW_LINKS);
        return (now.get("gid").equals(group) || give(path, "unix:gid", group))
                & (now.get("uid").equals(user) || give(path, "unix:uid", user));
    }

    private boolean give(Path path, String what, int number) throws IOException {
        try {
            Files.setAttribute(path, what, number, LinkOption.NOFOLLOW_LINKS);
            return true;
        } catch (FileSystemException refused) {
            note("owner " + number + " of " + Failure.describe(refused));
            return false;
        }
    }

    /** @param free those that depend on no mode; otherwise the others */
    private void giveExtended(String name, Map<String, String> extended, boolean free) {
        extended.forEach((attribute, value) -> {
            boolean isFree = attribute.startsWith("user.") || attribute.startsWith("trusted.");
            if (isFree == free && LiveFile.isKept(attribute)) {
                try {
                    calls.setAttribute(name, attribute, value);
                } catch (IOException refused) {
                    note(Names.readable(attribute) + " of " + Failure.describe(refused));
                }
            }
        });
    }

    private void note(String problem) {
        first = first == null ? problem : first;
        problems++;
    }

    /** One sentence with the first; null if there was none. */
    public String problems() {
        return problems > 1 ? first + " and " + (problems - 1) + " more" : first;
    }
}
