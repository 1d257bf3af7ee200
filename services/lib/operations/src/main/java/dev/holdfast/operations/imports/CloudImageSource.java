package dev.holdfast.operations.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.imports.format.DiskFiles;
import dev.holdfast.operations.imports.format.DiskImage;
import dev.holdfast.operations.imports.format.ImageFormat;
import dev.holdfast.spec.yaml.YamlSection;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the section {@code cloudInit} of a guest's file names. It counts until the guest's first start.
 *
 * @param networkConfig null for what the image does by itself, which is DHCP
 */
@NullMarked
public record CloudImageSource(
        Path image, Path userData, @Nullable Path networkConfig) {
    /** The formats of user-data that are text (cloud-init's manual, "User-data formats"). */
    private static final Pattern USER_DATA =
            Pattern.compile("#cloud-|#!|#include|#part-handler|## *template:|(?i:content-type|mime-version):");

    /** Empty if a field is missing, which is reported. Its paths count from that folder. */
    public static Optional<CloudImageSource> read(YamlSection section, Path folder) {
        section.require("image", "name the cloud image, for example 'image: debian.qcow2'");
        section.require("userData", "name the file with cloud-init's user-data");
        Path image = path(section, "image", folder);
        Path userData = path(section, "userData", folder);
        Path networkConfig = path(section, "networkConfig", folder);
        section.end();
        return image == null || userData == null
                ? Optional.empty()
                : Optional.of(new CloudImageSource(image, userData, networkConfig));
    }

    private static @Nullable Path path(YamlSection section, String field, Path folder) {
        String text = section.text(field, null);
        if (text != null && text.contains("\0")) {
            section.refuse(field, null, "must be the path of a file");
            return null;
        }
        return text == null ? null : folder.resolve(text).normalize();
    }

    /** The guest with a drive for cloud-init's disc, unless its file has one. */
    public static GuestSpec withDisc(GuestSpec spec) {
        if (spec.machine() == null) {
            throw Failure.badInput("cloudInit needs a virtual machine. Add 'machine', or remove the section");
        }
        List<MachineDisk> disks = new ArrayList<>(spec.machine().disks());
        if (disks.stream().noneMatch(disk -> disk.file().equals(CloudInit.FILE))) {
            disks.add(new MachineDisk(CloudInit.FILE, MachineDisk.Bus.SCSI, MachineDisk.Kind.CDROM, null, null, null));
        }
        return spec.with(GuestSpec::machine, spec.machine().with(MachineSpec::disks, disks));
    }

    /**
     * Whether the node lacks the image and the user-data as they are now.
     *
     * @throws Failure if a file is missing or cannot be used, or other data of that name waits on the node
     */
    public boolean isNeededOn(TargetNode node, GuestSpec spec) {
        Delivery delivery = new Delivery(node, spec.name(), parts(spec), _ -> {});
        try {
            if (node.staged(spec.name()).stage() != StagedVolume.Stage.WHOLE) {
                return true;
            }
        } catch (IOException unreadable) {
            throw Failure.failed(
                    "the imported data on node " + node.name() + " cannot be read: " + unreadable.getMessage());
        }
        if (!delivery.sourceOf(CloudInit.FILE).startsWith(Disc.MARK)) {
            throw Failure.badInput(
                    "cloudInit: imported or restored data of " + spec.name() + " waits on node " + node.name()
                            + ". To start from that data, remove the section. To start from the image, choose another name");
        }
        return !delivery.isKnown();
    }

    /** Whether a start of that guest, or of an earlier one of its name, has made a volume on the node. */
    public static boolean hasVolume(TargetNode node, String guest) {
        try {
            return !StagedVolume.isEmpty(node.live(guest));
        } catch (IOException unreadable) {
            throw Failure.failed(node.live(guest) + " cannot be read: " + unreadable.getMessage());
        }
    }

    /** Copies the image into the guest's first disk on that node. What an earlier attempt has brought is deleted. */
    public void bring(GuestSpec spec, TargetNode node, ProgressListener progress) {
        if (isNeededOn(node, spec)) {
            new Delivery(node, spec.name(), parts(spec), progress).run(true, () -> {});
        }
    }

    private List<Part> parts(GuestSpec spec) {
        CloudInit.requireProgram();
        MachineDisk first = spec.machine().disks().stream()
                .filter(disk -> disk.kind() == MachineDisk.Kind.DISK)
                .findFirst()
                .filter(disk -> !disk.file().contains("/"))
                .orElseThrow(() -> Failure.badInput(
                        "machine.disks must begin with a disk for the image, such as '- file: system.raw'"));
        DiskImage source =
                new DiskFiles(Map.of(), ImageFormat.QCOW2, SearchPath.here()).image(existing("image", image), null);
        long size = MachineDraft.checked(source);
        if (first.sizeBytes() != null && first.sizeBytes() < size) {
            throw Failure.badInput("machine.disks[0].size '" + ByteSizeText.of(first.sizeBytes())
                    + "' must be at least the " + ByteSizeText.of(size) + " of the image");
        }
        Map<String, String> files = new TreeMap<>(Map.of("user-data", text("userData", userData)));
        if (!USER_DATA.matcher(Objects.requireNonNull(files.get("user-data"))).lookingAt()) {
            throw Failure.badInput("cloudInit.userData '" + userData
                    + "' must begin with #cloud-config or #!, or cloud-init ignores it");
        }
        if (networkConfig != null) {
            files.put("network-config", text("networkConfig", networkConfig));
        }
        return List.of(DiskPart.of(source, first.file()), new Disc(spec.name(), files));
    }

    /** A script with the line ends of Windows would not run. */
    private static String text(String field, Path file) {
        return TextFile.read(existing(field, file)).replace("\r\n", "\n").stripLeading();
    }

    private static Path existing(String field, Path file) {
        if (!Files.isRegularFile(file)) {
            throw Failure.badInput("cloudInit." + field + " '" + file
                    + "' is not a file. Its path counts from the folder of the guest's file");
        }
        return file;
    }

    /** The disc from which cloud-init reads a person's own files. */
    private record Disc(String guest, Map<String, String> files) implements Part {
        /** Tells data that this class has brought from an import. */
        static final String MARK = "cloudInit-";

        @Override
        public String target() {
            return CloudInit.FILE;
        }

        @Override
        public String identity() {
            return MARK + UUID.nameUUIDFromBytes(toString().getBytes(UTF_8));
        }

        @Override
        public long bytes() {
            return 1 << 20;
        }

        @Override
        public void bring(Path to, LongConsumer done) {
            CloudInit.writeDisc(to, guest, identity(), files);
            done.accept(bytes());
        }
    }
}
