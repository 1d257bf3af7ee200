package dev.holdfast.qemu.command;

import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Gives a QEMU that has {@code -qmp stdio} a list of commands, and ends it. */
final class QmpBatch {

    private QmpBatch() {}

    /** The answers go to a file, because QEMU does not wait for a full pipe: at its end it drops what has not fitted. */
    static Command.Result run(Command qemu, List<String> commands) throws IOException {
        Path folder = Files.createTempDirectory("holdfast-qmp");
        Path input = folder.resolve("input");
        Path output = folder.resolve("output");
        try {
            Files.writeString(
                    input,
                    "{\"execute\":\"qmp_capabilities\"}\n" + String.join("\n", commands)
                            + "\n{\"execute\":\"quit\"}\n");
            int status = qemu.with(
                            process -> process.redirectInput(input.toFile()).redirectOutput(output.toFile()))
                    .run()
                    .status();
            return new Command.Result(status, new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
        } finally {
            Files.deleteIfExists(input);
            Files.deleteIfExists(output);
            Files.delete(folder);
        }
    }
}
