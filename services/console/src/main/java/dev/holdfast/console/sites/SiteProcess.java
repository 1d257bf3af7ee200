package dev.holdfast.console.sites;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.view.output.Reason;
import dev.holdfast.view.read.ClusterAccess;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs the {@link SiteMain} of one site, asks it once a second, and starts it again when it ends or hangs. */
final class SiteProcess implements AutoCloseable {

    private static final Duration ASK_EVERY = Duration.ofSeconds(1);
    private static final Duration HANGS_AFTER = Duration.ofSeconds(30);
    private static final Duration RESTART_AFTER = Duration.ofSeconds(2);
    private static final String LOGGING = "logback.configurationFile";
    private static final List<String> OPTIONS = List.of(
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError",
            "-Xlog:disable",
            "--enable-native-access=ALL-UNNAMED",
            "-Dsun.net.inetaddr.ttl=0");

    private final Site site;
    private final SiteWatch watch;
    private final Thread thread = Thread.ofVirtual().unstarted(this::run);

    private SiteProcess(Site site, SiteWatch watch) {
        this.site = site;
        this.watch = watch;
    }

    static SiteProcess start(Site site, SiteWatch watch) {
        SiteProcess process = new SiteProcess(site, watch);
        process.thread.start();
        return process;
    }

    private void run() {
        try {
            while (true) {
                watch.take(Summary.unknown("The process that reads this site " + runOnce()), System.nanoTime());
                Thread.sleep(RESTART_AFTER);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return how it ended, as the end of a sentence */
    private String runOnce() throws InterruptedException {
        Process process;
        try {
            process = command(site).start();
        } catch (IOException failed) {
            return "cannot be started: " + Reason.of(failed) + ".";
        }
        try {
            while (true) {
                long askedAt = System.nanoTime();
                FutureTask<Summary> answer = new FutureTask<>(() -> ask(process));
                Thread.startVirtualThread(answer);
                watch.take(answer.get(HANGS_AFTER.toSeconds(), TimeUnit.SECONDS), askedAt);
                Thread.sleep(ASK_EVERY);
            }
        } catch (ExecutionException ended) {
            return "has ended. It is started again.";
        } catch (TimeoutException hangs) {
            return "did not answer for " + HANGS_AFTER.toSeconds() + " s. It is started again.";
        } finally {
            process.destroyForcibly();
        }
    }

    private static Summary ask(Process process) throws IOException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
        BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Optional<Summary> summary = Summary.parse(line);
            if (summary.isPresent()) {
                return summary.get();
            }
        }
        throw new EOFException();
    }

    static ProcessBuilder command(Site site) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(OPTIONS);
        Optional.ofNullable(System.getProperty(LOGGING)).ifPresent(file -> words.add("-D" + LOGGING + "=" + file));
        words.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                SiteMain.class.getName(),
                site.clusterYaml().toString()));
        ProcessBuilder builder = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT);
        setLogin(site, builder.environment());
        return builder;
    }

    /** A login in the console's own environment is not meant for this site, and must not be sent to it. */
    static void setLogin(Site site, Map<String, String> environment) {
        environment.remove(ClusterAccess.USER_VARIABLE);
        environment.remove(ClusterAccess.PASSWORD_FILE_VARIABLE);
        ClusterSecrets secrets = new ClusterFolder(site.clusterYaml().getParent()).secrets();
        if (site.user() != null) {
            environment.put(ClusterAccess.USER_VARIABLE, site.user());
        } else if (site.passwordFile() != null || Files.exists(secrets.passwordOf(ClusterSecrets.AUDITOR))) {
            environment.put(ClusterAccess.USER_VARIABLE, ClusterSecrets.AUDITOR);
        }
        if (site.passwordFile() != null) {
            environment.put(
                    ClusterAccess.PASSWORD_FILE_VARIABLE, site.passwordFile().toString());
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(RESTART_AFTER);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
