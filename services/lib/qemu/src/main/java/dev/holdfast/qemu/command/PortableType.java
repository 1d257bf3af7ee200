package dev.holdfast.qemu.command;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Keeps a machine's type within what Debian 13 has. Proxmox has newer ones, and its hosts are later reinstalled with Debian. */
@NullMarked
public final class PortableType {
    /** Debian 13 has QEMU 10.0. */
    private static final int NEWEST_MAJOR = 10;

    private static final Pattern VERSIONED = Pattern.compile("(pc-(?:q35|i440fx)-)(\\d{1,4})\\.(\\d{1,4}).*");

    private PortableType() {}

    /** That type, or the newest of its chipset that Debian 13 has. */
    public static String of(String type) {
        Matcher parts = VERSIONED.matcher(type);
        if (!parts.matches()) {
            return type;
        }
        int major = Integer.parseInt(parts.group(2));
        boolean isNewer = major > NEWEST_MAJOR || (major == NEWEST_MAJOR && Integer.parseInt(parts.group(3)) > 0);
        return isNewer ? parts.group(1) + NEWEST_MAJOR + ".0" : type;
    }
}
