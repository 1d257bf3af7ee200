package dev.holdfast.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** A small git repository with a suite of its own. */
record Checkout(Path root) {

    /** How a command ended, and its lines with single blanks. */
    record Said(int code, String text) {}

    static Checkout withUnits(Path root, String units) throws Exception {
        Checkout checkout = new Checkout(Files.createDirectories(root));
        checkout.git("init", "-q");
        checkout.write(".gitignore", "target/\n");
        checkout.write("one/code", "1");
        checkout.write("two/code", "2");
        checkout.write(UnitFile.PATH, units);
        checkout.commit();
        return checkout;
    }

    Checkout cloneTo(Path other) throws Exception {
        git("clone", "-q", ".", other.toString());
        return new Checkout(other);
    }

    void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    String commit() throws Exception {
        git("add", "-A");
        git("-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "-qm", "A change");
        return new Repository(root).head();
    }

    Said suite(String... arguments) throws Exception {
        return suite(InstantSource.fixed(Instant.parse("2027-01-01T00:00:00Z")), arguments);
    }

    Said suite(InstantSource clock, String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of("--no-build"));
        all.addAll(List.of(arguments));
        StringBuilder text = new StringBuilder();
        int code = Main.run(
                root,
                all,
                clock,
                line -> text.append(line.replaceAll(" +", " ")).append('\n'));
        return new Said(code, text.toString());
    }

    private void git(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        Process git = new ProcessBuilder(command)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        byte[] output = git.getInputStream().readAllBytes();
        assertThat(git.waitFor()).as(new String(output)).isZero();
    }
}
