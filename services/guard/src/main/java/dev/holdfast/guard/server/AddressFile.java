package dev.holdfast.guard.server;

import dev.holdfast.host.network.GuestAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The addresses that this guard may have on interfaces, for the guard after it. Written before an address is added. It
 * need not be on disk: whatever takes the file system's memory takes the addresses as well.
 */
final class AddressFile {

    private final Path file;

    AddressFile(Path runFolder) {
        this.file = runFolder.resolve("guard.addresses");
    }

    /** What an earlier guard wrote; a line that is none of its own is left out. */
    List<GuestAddress> read() throws IOException {
        List<GuestAddress> addresses = new ArrayList<>();
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                String[] words = line.split(" ", -1);
                try {
                    addresses.add(new GuestAddress(words[2], words[0], Integer.parseInt(words[1])));
                } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException cutOff) {
                    // Its guard was killed while it wrote, so before it added the address.
                }
            }
        }
        return addresses;
    }

    void write(Collection<GuestAddress> addresses) throws IOException {
        Files.write(file, addresses.stream()
                .map(address -> address.address() + " " + address.prefix() + " " + address.interfaceName())
                .toList());
    }
}
