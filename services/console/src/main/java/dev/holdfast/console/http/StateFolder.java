package dev.holdfast.console.http;

import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** What a console keeps from one start to the next. Only its owner may read the files. */
public record StateFolder(Path root) {

    /**
     * The file of that name, written first if it is missing.
     *
     * @throws Failure if it cannot be written
     */
    public Path keep(String name, Supplier<String> content) {
        Path file = root.resolve(name).toAbsolutePath();
        try {
            if (!Files.exists(file)) {
                replace(name, content.get());
            }
            return file;
        } catch (IOException unwritable) {
            throw Failure.failed(
                    "cannot write " + file + ": " + Reason.of(unwritable) + ". Name a folder of your own with --state");
        }
    }

    /** A reader sees the old content or the new, also after a power cut. */
    public void replace(String name, String content) throws IOException {
        FileTree.createPrivate(root);
        AtomicFile.replaceSecret(root.resolve(name), content);
    }

    /** Of a file that a person may have saved with any editor: UTF-8 or UTF-16, without the space around it. */
    public static String text(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        boolean isUtf16 = bytes.length > 1 && (bytes[0] == (byte) 0xFF || bytes[0] == (byte) 0xFE);
        return new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .replace("\uFEFF", "")
                .strip();
    }
}
