package dev.holdfast.cli.web;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.console.login.FileCopier;
import dev.holdfast.console.sites.SiteCopies;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The folder through which the unit's two processes share files. One runs as root and keeps the copies up to date. The other is the
 * console. The first one's output is the second one's input: a line says that the copies are there, and the end that nobody updates them.
 */
@NullMarked
final class ConsoleCopies {
    private static final Duration UPDATE_INTERVAL = Duration.ofSeconds(1);

    private final Path folder;
    private final List<SiteCopies.Update> updates = new ArrayList<>();

    ConsoleCopies(Path folder) {
        this.folder = folder;
    }

    ClusterFolder cluster() {
        return new ClusterFolder(folder.resolve("cluster"));
    }

    SiteCopies sites() {
        return new SiteCopies(folder);
    }

    Path certificate() {
        return folder.resolve("certificate.pem");
    }

    Path key() {
        return folder.resolve("key.pem");
    }

    void addCluster(FileCopier copier, Supplier<ClusterConfig> config, ClusterFolder from) throws IOException {
        add(() -> copier.copyCluster(config.get(), from, System.getenv(), cluster()));
    }

    void addCertificate(FileCopier copier, Path certificate, Path key) throws IOException {
        add(() -> {
            copier.copy(certificate, certificate());
            copier.copy(key, key());
        });
    }

    /** A site whose files are missing spoils only its own row. */
    void addSites(FileCopier copier, Path sitesYaml) throws IOException {
        updates.addAll(sites().prepare(sitesYaml, copier));
    }

    private void add(SiteCopies.Update update) throws IOException {
        update.run();
        updates.add(update);
    }

    /** Runs until it is interrupted. It warns once of each problem, and keeps the last copy meanwhile. */
    void keepUpdating(Runnable ready, Consumer<String> warn) throws InterruptedException {
        Set<String> problems = update(Set.of(), warn);
        ready.run();
        while (true) {
            Thread.sleep(UPDATE_INTERVAL);
            problems = update(problems, warn);
        }
    }

    private Set<String> update(Set<String> known, Consumer<String> warn) {
        Set<String> problems = new HashSet<>();
        for (SiteCopies.Update update : updates) {
            try {
                update.run();
            } catch (IOException | UncheckedIOException | Failure failed) {
                String problem = describe(failed);
                if (problems.add(problem) && !known.contains(problem)) {
                    warn.accept(problem);
                }
            }
        }
        return problems;
    }

    static String describe(Exception failed) {
        return "cannot copy a file for the console: " + (failed instanceof Failure ? failed.getMessage() : failed);
    }

    /** Returns once the copies are there. When their updates end, this process ends, and the unit starts both again. */
    static void await(InputStream copier) {
        try {
            if (copier.read() < 0) {
                throw Failure.failed("the console did not get its files. The message above says why");
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        Thread.ofPlatform().daemon().name("copier").start(() -> {
            try {
                copier.transferTo(OutputStream.nullOutputStream());
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            } finally {
                System.exit(ExitCode.FAILED);
            }
        });
    }
}
