package dev.holdfast.operations.imports.format;

import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats of disk images. */
public enum ImageFormat {

    QCOW2("qcow2", List.of("qcow2")),
    RAW("raw", List.of("raw", "img", "dd")),
    VMDK("vmdk", List.of("vmdk")),
    VHDX("vhdx", List.of("vhdx")),
    VHD("vpc", List.of("vhd", "vpc")),
    VDI("vdi", List.of("vdi"));

    private final String driver;
    private final List<String> extensions;

    ImageFormat(String driver, List<String> extensions) {
        this.driver = driver;
        this.extensions = extensions;
    }

    /** As QEMU calls it. */
    String driver() {
        return driver;
    }

    /** @throws Failure if a description names a format that is not read here */
    static ImageFormat ofDriver(String disk, String driver) {
        return Arrays.stream(values())
                .filter(format -> format.driver.equalsIgnoreCase(driver))
                .findFirst()
                .orElseThrow(() -> Failure.badInput("%s has the format %s. Convert it to qcow2 first".formatted(disk, driver)));
    }

    /** Whether a file of that name is an image, as far as its name says. */
    public static boolean isNamedLikeOne(Path file) {
        return Arrays.stream(values()).anyMatch(format -> format.extensions.contains(extension(file)));
    }

    /** @throws Failure if the name says none */
    public static ImageFormat ofName(Path file) {
        String extension = extension(file);
        if (extension.startsWith("avhd")) {
            throw Failure.badInput(file + ": this Hyper-V checkpoint holds only the changes since its parent. "
                    + "Delete the checkpoint in Hyper-V to merge it, then import the .vhdx");
        }
        return Arrays.stream(values())
                .filter(format -> format.extensions.contains(extension))
                .findFirst()
                .orElseThrow(() -> Failure.badInput(file + ": the file name does not show the format. Add --format with one of "
                        + names()));
    }

    public static String names() {
        return Arrays.stream(values()).map(format -> format.name().toLowerCase(Locale.ROOT)).collect(Collectors.joining(", "));
    }

    /** Of small letters; empty if the name has none. */
    public static String extension(Path file) {
        String name = file.getFileName() == null ? "" : file.getFileName().toString();
        int dot = name.lastIndexOf('.');
        return dot < 1 ? "" : name.substring(dot + 1).toLowerCase(Locale.ROOT);
    }
}
