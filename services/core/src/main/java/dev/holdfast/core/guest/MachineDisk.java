package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;

/**
 * A disk of a virtual machine, or a disc in its drive.
 *
 * @param file      a raw image in the guest's data folder, by its path in there; for a disc also an absolute path, which is
 *                  looked for on the node that runs the machine
 * @param bus       how the machine sees it
 * @param kind      whether it is written to
 * @param sizeBytes an empty disk of this size is made if there is none; {@code null}: it has to be there
 * @param serial    its serial number; {@code null}: QEMU's own
 * @param wwn       its world wide name; {@code null} for none
 */
public record MachineDisk(String file, Bus bus, Kind kind, Long sizeBytes, String serial, String wwn)
        implements Buildable<MachineDisk> {

    /** The file of a drive that is empty on purpose. */
    public static final String NO_DISC = "none";

    /** Windows has no drivers for virtio and scsi until they are installed in it. */
    public enum Bus { VIRTIO, SCSI, SATA }

    /** A disk, or an ISO image. */
    public enum Kind { DISK, CDROM }

    public MachineDisk {
        Checks checks = new Checks().text("file", file, 255).given("bus", bus).given("kind", kind);
        wwn = IdentityRules.lowerCase(wwn);
        IdentityRules.disk(checks, serial, wwn, bus);
        boolean inside = isInVolume(file);
        boolean anywhere = kind == Kind.CDROM && file != null && file.startsWith("/");
        checks.that(inside || anywhere, "file", file,
                "must be a file in the guest's data folder, for example system.raw; only a cdrom may have an absolute path")
                .that(sizeBytes == null || kind != Kind.CDROM, "size", "" + sizeBytes, "must be left out for a cdrom")
                .that(sizeBytes == null || sizeBytes >= 1L << 20 && sizeBytes <= 64L << 40 && sizeBytes % 512 == 0, "size",
                        sizeBytes == null ? null : ByteSizeText.of(sizeBytes), "must be 1MiB to 64TiB")
                .refuseIfAny();
    }

    /** Whether a disk may have that file. */
    public static boolean isInVolume(String file) {
        return file != null && !file.isBlank() && !file.startsWith("/") && !file.contains("..");
    }

    public static RecordBuilder<MachineDisk> builder() {
        return RecordBuilder.of(MachineDisk.class)
                .set(MachineDisk::bus, Bus.VIRTIO)
                .set(MachineDisk::kind, Kind.DISK);
    }
}
