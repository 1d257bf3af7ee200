package dev.holdfast.operations.imports;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.imports.format.DiskImage;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.function.DoubleConsumer;
import java.util.regex.Pattern;

/** What qemu-img(1) knows of images, and makes of them. Reading one does not change it. */
final class QemuImg {

    private static final String PROGRAM = "qemu-img";
    private static final Pattern DATA = Pattern.compile("\"length\": (\\d+)[^}]*\"data\": true");
    private static final Pattern PERCENT = Pattern.compile("\\((\\d+(?:\\.\\d+)?)/100%\\)");
    private static final int HEAD_MIB = 1;

    private QemuImg() {}

    /**
     * The size of the disk as its machine sees it.
     *
     * @throws Failure if a program writes to it, if it builds on another image, or if it is damaged
     */
    static long sizeOf(DiskImage image) {
        Tool.Result ended = Tool.run(command(image, "info", List.of("--output=json"), List.of()));
        require(image, "info", ended);
        // Only the outermost object counts; newer versions also tell of what is below the image.
        JsonNode known = parse(ended.output());
        if (known.has("backing-filename")) {
            throw Failure.badInput("%s: holds only the changes to the backing image %s. Merge both files with 'qemu-img convert'"
                    .formatted(image.file(), known.get("backing-filename").asText()));
        }
        if (known.path("encrypted").asBoolean()) {
            throw Failure.badInput(image.file() + ": is encrypted: decrypt it first, with qemu-img convert");
        }
        return Long.parseLong(known.path("virtual-size").asText());
    }

    /** How much of it holds data, and so needs room. */
    static long dataIn(DiskImage image) {
        long[] bytes = {0};
        Tool.Result ended = Tool.run(command(image, "map", List.of("--output=json"), List.of()), output -> {
            try (Scanner lines = new Scanner(output, StandardCharsets.UTF_8)) {
                while (lines.hasNextLine()) {
                    bytes[0] += DATA.matcher(lines.nextLine()).results().mapToLong(extent -> Long.parseLong(extent.group(1))).sum();
                }
            }
        });
        require(image, "map", ended);
        return bytes[0];
    }

    /** The first bytes of the disk, as its machine sees them. */
    static byte[] headOf(DiskImage image) {
        try {
            Path copy = Files.createTempFile("holdfast-import", ".head");
            try {
                List<String> source = image.named("if=");
                List<String> command = new ArrayList<>(List.of(PROGRAM, "dd"));
                command.addAll(source.subList(0, source.size() - 1));
                command.addAll(List.of("-O", "raw", "bs=1M", "count=" + HEAD_MIB, source.getLast(), "of=" + copy));
                require(image, "dd", Tool.run(command));
                return Files.readAllBytes(copy);
            } finally {
                Files.deleteIfExists(copy);
            }
        } catch (IOException failed) {
            throw Failure.failed("the first bytes of " + image.file() + " could not be read: " + Reason.of(failed));
        }
    }

    /**
     * Writes the disk as a raw file with holes where it holds nothing.
     *
     * @param percent hears how far it is
     */
    static void convert(DiskImage image, Path target, DoubleConsumer percent) {
        Tool.Result ended = Tool.run(
                command(image, "convert", List.of("-p", "-O", "raw"), List.of(target.toAbsolutePath().toString())),
                output -> follow(output, percent));
        require(image, "convert", ended);
    }

    /** It writes one line over and over again, with a carriage return. */
    private static void follow(InputStream output, DoubleConsumer percent) {
        try (Scanner said = new Scanner(output, StandardCharsets.UTF_8).useDelimiter("[\\r\\n]+")) {
            while (said.hasNext()) {
                var share = PERCENT.matcher(said.next());
                if (share.find()) {
                    percent.accept(Double.parseDouble(share.group(1)));
                }
            }
        }
    }

    private static List<String> command(DiskImage image, String verb, List<String> options, List<String> after) {
        if (!SearchPath.here().has(PROGRAM)) {
            throw Failure.failed("qemu-img is not installed. Run: apt-get install qemu-utils (Debian, Ubuntu)"
                    + " or dnf install qemu-img (Fedora, RHEL)");
        }
        List<String> command = new ArrayList<>(List.of(PROGRAM, verb));
        command.addAll(options);
        command.addAll(image.named(""));
        command.addAll(after);
        return command;
    }

    /** Without -U, QEMU asks for a lock that a running machine does not give. */
    private static void require(DiskImage image, String verb, Tool.Result ended) {
        if (ended.status() == 0) {
            return;
        }
        if (ended.said().contains("another process using the image")) {
            throw Failure.failed(image.file() + ": a running machine writes to it: shut the machine down first");
        }
        throw Failure.failed("%s: 'qemu-img %s' ended with %d: %s"
                .formatted(image.file(), verb, ended.status(), ended.said().lines().findFirst().orElse("no error message")));
    }

    private static JsonNode parse(String json) {
        try {
            return new ObjectMapper().readTree(json);
        } catch (IOException foreign) {
            throw new UncheckedIOException("the output of qemu-img is not JSON", foreign);
        }
    }
}
