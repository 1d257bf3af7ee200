package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** docker-compose with the file at the top, and with our own images in the place of those that have to be pulled. */
final class Compose {

    /** By variable of that file, what it runs beside the nodes, as infra/docker/images builds it. */
    private static final Map<String, String> OURS = Map.of(
            "HOLDFAST_REGISTRY_IMAGE", "holdfast/registry", "HOLDFAST_PROMETHEUS_IMAGE", "holdfast/prometheus");
    static final List<String> OWN_IMAGES = OURS.entrySet().stream()
            .map(ours -> System.getenv().getOrDefault(ours.getKey(), ours.getValue()))
            .sorted()
            .toList();

    private static final Path TOP = Path.of("..").toAbsolutePath().normalize();
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** How a command ended, and what it wrote. */
    record Said(int code, String text) {}

    private Compose() {}

    static List<String> missing(List<String> images) {
        return images.stream()
                .filter(image -> !NeedsDocker.Condition.answers("docker", "image", "inspect", image))
                .toList();
    }

    /** All that a profile runs, but for what is built from here. */
    static List<String> images(String profile) {
        return compose("--profile", profile, "config").text().lines()
                .map(String::strip)
                .filter(line -> line.startsWith("image: "))
                .map(line -> line.substring("image: ".length()))
                .filter(image -> !image.equals("holdfast/node"))
                .distinct()
                .toList();
    }

    /** What is served there; nothing while nobody answers. */
    static String answer(String authority, String path) {
        try {
            URI uri = URI.create("http://" + authority + path);
            return HTTP.send(HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(5)).build(), BodyHandlers.ofString()).body();
        } catch (IOException notYet) {
            return "";
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    static void await(String what, BooleanSupplier condition) {
        boolean happened = Waiting.until(condition, PATIENCE, Duration.ofSeconds(1));
        if (!happened) {
            // The containers are removed after the test, and their logs with them.
            compose("logs", "--no-color", "--timestamps", "--tail", "100");
            run("docker", "inspect", "-f", "{{range .State.Health.Log}}{{.Output}}{{end}}", "holdfast-a", "holdfast-b", "holdfast-c");
        }
        assertThat(happened).as(what).isTrue();
    }

    static Said cli(String... arguments) {
        List<String> all = new ArrayList<>(List.of("run", "--rm", "--no-deps", "-T", "cli"));
        all.addAll(Arrays.asList(arguments));
        return compose(all.toArray(String[]::new));
    }

    static Said compose(String... arguments) {
        List<String> all = new ArrayList<>(List.of("docker-compose"));
        all.addAll(Arrays.asList(arguments));
        return run(all.toArray(String[]::new));
    }

    static Said run(String... command) {
        try {
            Path said = Files.createTempFile("said", ".txt");
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(TOP.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(said.toFile());
            builder.environment().putIfAbsent("HOLDFAST_BASE", NeedsDocker.Condition.base());
            OURS.forEach(builder.environment()::putIfAbsent);
            if (System.getenv("HOLDFAST_KAFDROP_JAR") != null) {
                builder.environment().put("HOLDFAST_KAFDROP_IMAGE", "holdfast/kafdrop");
            }
            // The tests run on the build that is there.
            builder.environment().put("HOLDFAST_NO_BUILD", "1");
            Process process = builder.start();
            boolean ended = process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            String text = Files.readString(said);
            Files.delete(said);
            System.out.printf("%tT.%<tL %s -> %s%n%s%n", System.currentTimeMillis(), String.join(" ", command),
                    ended ? process.exitValue() : "no end", text);
            return new Said(ended ? process.exitValue() : -1, text);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }
}
