package dev.holdfast.lab.manual;

import dev.holdfast.cli.Holdfast;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import picocli.AutoComplete;

/** Writes the man pages and the bash completion into a folder, as they lie below /usr/share. */
public final class ManualMain {

    private ManualMain() {}

    /** Takes the folder as its one argument. */
    public static void main(String[] args) throws IOException {
        Path share = Path.of(args[0]);
        Path pages = Files.createDirectories(share.resolve("man/man1"));
        for (CommandHelp command :
                CommandHelp.of(Holdfast.commandLine()).andBelow().toList()) {
            Path file = pages.resolve(command.pageName() + ".1.gz");
            try (OutputStream page = new GZIPOutputStream(Files.newOutputStream(file))) {
                page.write(ManPage.of(command).getBytes(StandardCharsets.UTF_8));
            }
        }
        Files.writeString(
                Files.createDirectories(share.resolve("bash-completion/completions"))
                        .resolve("holdfast"),
                AutoComplete.bash("holdfast", Holdfast.commandLine().setCommandName("holdfast")));
    }
}
