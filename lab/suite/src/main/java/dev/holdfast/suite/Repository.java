package dev.holdfast.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The checkout, as git sees it. Paths are git's pathspecs, in which a star also matches slashes. */
record Repository(Path root) {

    Path file(String path) {
        return root.resolve(path);
    }

    String head() {
        return commit("HEAD").orElseThrow(() -> new BadInput(root + " is no git checkout with a commit"));
    }

    /** Empty if this clone has no such commit. */
    Optional<String> commit(String name) {
        return git(List.of("rev-parse", "--verify", "--quiet", "--short=8", "--end-of-options", name + "^{commit}"));
    }

    /** Where the work that is not pushed yet begins. */
    String baseOfWork() {
        return git(List.of("merge-base", "HEAD", "@{upstream}"))
                .orElseThrow(() -> new BadInput(
                        "this branch has no upstream, so say where the change begins: --changed --since COMMIT"));
    }

    boolean isAtOrAfter(String commit, String earlier) {
        return git(List.of("merge-base", "--is-ancestor", earlier, commit)).isPresent();
    }

    /** Whether the files as they are now, committed or not, differ from that commit. True if the commit is unknown. */
    boolean differs(String commit, List<String> paths) {
        return git(with(List.of("diff", "--quiet", commit), paths)).isEmpty()
                || !git(with(List.of("ls-files", "--others", "--exclude-standard"), paths))
                        .orElse("")
                        .isEmpty();
    }

    List<String> files(List<String> paths) {
        return git(with(List.of("ls-files", "--cached", "--others", "--exclude-standard"), paths))
                .orElse("")
                .lines()
                .toList();
    }

    private static List<String> with(List<String> arguments, List<String> paths) {
        List<String> all = new ArrayList<>(arguments);
        all.add("--");
        all.addAll(paths);
        return all;
    }

    /** What it prints; empty if its exit code is not 0. */
    private Optional<String> git(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(arguments);
        try {
            Process git = new ProcessBuilder(command)
                    .directory(root.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return git.onExit().join().exitValue() == 0 ? Optional.of(output.strip()) : Optional.empty();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
