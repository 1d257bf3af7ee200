package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.console.http.Endpoint;
import dev.holdfast.console.http.Server;
import dev.holdfast.node.service.NodeBeanDefinitions;
import io.micronaut.context.DefaultBeanDefinitionsProvider;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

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
    void theConsoleHasNoBeanOfANode() {
        try (Server server = Server.bind(Endpoint.of("127.0.0.1:0", List.of()), Optional.empty())) {
            assertThat(modules(server.beans().stream())).containsExactly("console");
        }
    }
}
