package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.Console;
import dev.holdfast.console.http.Endpoint;
import dev.holdfast.console.http.StateFolder;
import dev.holdfast.node.service.NodeBeanDefinitions;
import io.micronaut.context.DefaultBeanDefinitionsProvider;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node and console run from the same jars, and neither gets the other's controllers and filters. */
class SharedClassPathTest {

    private static final ClassLoader JARS = SharedClassPathTest.class.getClassLoader();

    private static List<String> modules(Stream<?> definitions) {
        return definitions
                .map(definition -> definition.getClass().getName())
                .filter(name -> name.startsWith("dev.holdfast."))
                .map(name -> name.split("\\.")[2])
                .distinct()
                .toList();
    }

    @Test
    void micronautByItselfWouldTakeBoth() {
        assertThat(modules(new DefaultBeanDefinitionsProvider().provide(JARS).stream()))
                .containsExactlyInAnyOrder("node", "console");
    }

    @Test
    void aNodeDoesNotEvenLoadTheBeansOfTheConsole() {
        List<String> loaded = new CopyOnWriteArrayList<>();
        ClassLoader watched = new ClassLoader(JARS) {
            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                loaded.add(name);
                return super.loadClass(name);
            }
        };

        assertThat(modules(new NodeBeanDefinitions().provide(watched).stream())).containsExactly("node");
        assertThat(loaded).isNotEmpty().noneMatch(name -> name.startsWith("dev.holdfast.console."));
    }

    @Test
    void theConsoleServesNoRouteOfANode(@TempDir Path folder) throws Exception {
        Path sites = Files.writeString(folder.resolve("sites.yaml"), "sites: [{label: West, cluster: none}]");
        Console.Options options =
                new Console.Options(Endpoint.of("127.0.0.1:0", List.of()), Optional.empty(), new StateFolder(folder));
        try (Console console = Console.ofSites(sites, options);
                HttpClient browser = HttpClient.newHttpClient()) {
            URI address = console.address();
            String cookie = get(browser, address, "none=yet")
                    .headers()
                    .allValues("Set-Cookie")
                    .getFirst();

            for (String path : List.of("/", "/metrics", "/subjects", "/access", "/installed", "/restart-due")) {
                assertThat(get(browser, address.resolve(path), cookie).statusCode())
                        .as(path)
                        .isEqualTo(path.equals("/") ? 200 : 404);
            }
        }
    }

    private static HttpResponse<Void> get(HttpClient browser, URI address, String cookie) throws Exception {
        return browser.send(
                HttpRequest.newBuilder(address).header("Cookie", cookie).build(), BodyHandlers.discarding());
    }
}
