package dev.holdfast.host.file;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The folder of one run of a guest. The guest writes to what it has opened, whatever has that name by now. So the folder and a
 * machine's disks must stay the very ones that were seen first. What else a guest does in its folder is its own matter.
 */
public final class FolderInUse {

    private final Path folder;
    private final FolderCheck check;
    private final Map<String, BasicFileAttributes> knownDisks = new HashMap<>();
    private final Set<String> knownFirmware = new HashSet<>();
    private final FolderNote note;
    private String identity;

    public FolderInUse(Path folder, FolderNote note) {
        this.folder = folder;
        this.note = note;
        this.check = new FolderCheck(folder);
    }

    /**
     * Call it first when the run begins.
     *
     * @param firmware files that may be replaced, and may not be there at first
     * @throws Damage if the folder or one of these files went away, or cannot be read
     */
    public synchronized void requirePresent(Collection<String> disks, Collection<String> firmware) throws IOException {
        try {
            requireSameFolder();
        } catch (Damage lost) {
            Optional.ofNullable(identity).or(note::read).ifPresent(note::markLost);
            throw lost;
        }
        for (String disk : disks) {
            requireDisk(disk);
        }
        for (String file : firmware) {
            requireFirmware(file);
        }
    }

    private void requireSameFolder() throws IOException {
        String now = String.valueOf(check.requireReadable());
        identity = identity == null ? note.read().orElse(now) : identity;
        if (!identity.equals(now)) {
            throw new Damage(folder + " was replaced or unmounted while the guest ran");
        }
    }

    private void requireDisk(String disk) throws IOException {
        BasicFileAttributes now = plainFile(disk, check.find(disk));
        BasicFileAttributes before = knownDisks.getOrDefault(disk, now);
        if (!Objects.equals(before.fileKey(), now.fileKey()) || now.size() < before.size()) {
            throw new Damage(folder.resolve(disk) + " was replaced or cut short while the machine ran");
        }
        knownDisks.put(disk, now);
    }

    private void requireFirmware(String file) throws IOException {
        Optional<BasicFileAttributes> found = check.find(file);
        if (found.isPresent() || knownFirmware.contains(file)) {
            plainFile(file, found);
            knownFirmware.add(file);
            check.requireReadable(file);
        }
    }

    private BasicFileAttributes plainFile(String file, Optional<BasicFileAttributes> found) throws Damage {
        Path path = folder.resolve(file);
        BasicFileAttributes attributes = found.orElseThrow(() -> new Damage(path + " is missing"));
        if (!attributes.isRegularFile() || attributes.size() == 0) {
            throw new Damage(path + (attributes.isRegularFile() ? " is empty" : " is not a file"));
        }
        return attributes;
    }
}
