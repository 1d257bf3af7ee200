package dev.holdfast.core.guest;

import java.util.Locale;
import java.util.regex.Pattern;

/** The names and numbers by which a system recognizes its machine and disks. */
public final class IdentityRules {
    public static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    public static final Pattern WWN = Pattern.compile("0x[0-9a-f]{16}");
    public static final Pattern MACHINE_SERIAL = Pattern.compile("[ -~]{1,64}");
    /** Virtio and ATA have room for no more. */
    public static final Pattern DISK_SERIAL = Pattern.compile("[ -~]{1,20}");

    private IdentityRules() {}

    /** Other products show hexadecimal digits in capitals. */
    static String lowerCase(String hexadecimal) {
        return hexadecimal == null ? null : hexadecimal.toLowerCase(Locale.ROOT);
    }

    static void machine(Checks checks, String uuid, String serial) {
        checks.that(fits(UUID, uuid), "uuid", uuid, "must be a uuid, for example 3f2a9c1e-7b4d-4e0a-9c55-0d1e2f3a4b5c")
                .that(fits(MACHINE_SERIAL, serial), "serial", serial, "must be 1 to 64 ASCII characters");
    }

    static void disk(Checks checks, String serial, String wwn, MachineDisk.Bus bus) {
        checks.that(fits(DISK_SERIAL, serial), "serial", serial, "must be 1 to 20 ASCII characters")
                .that(
                        fits(WWN, wwn),
                        "wwn",
                        wwn,
                        "must be 0x and 16 hexadecimal digits, for example 0x5000c500a1b2c3d4")
                .that(wwn == null || bus != MachineDisk.Bus.VIRTIO, "wwn", wwn, "needs 'bus: scsi' or 'bus: sata'");
    }

    private static boolean fits(Pattern pattern, String value) {
        return value == null || pattern.matcher(value).matches();
    }
}
