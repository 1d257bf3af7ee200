package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The page of all sites over a running cluster, West, and another of the same name, East, which is off. */
final class TwoSites implements AutoCloseable {

    private static final String WEST = "#sites tr[data-site=West]";
    private static final String EAST = "#sites tr[data-site=East]";

    private final ClusterConfig west;
    private final LocalMachines east;
    private final ConsoleProcess console;
    private final ConsolePage page;
    private final List<AddressRelay> relays = new ArrayList<>();

    TwoSites(TestCluster running, Browser browser) throws Exception {
        Path folder = Files.createTempDirectory(running.folder(), "sites");
        west = running.machines().config();
        LocalCluster made = LocalCluster.create(folder.resolve("east"), Blueprint.of(3, "default"));
        east = new LocalMachines(made.folder().root(), folder.resolve("evidence"));
        assertThat(east.config().name()).isEqualTo(west.name());
        Path file = Files.writeString(
                folder.resolve("sites.yaml"), """
                sites:
                  - {label: West, cluster: '%s', timeZone: Europe/Lisbon}
                  - {label: East, cluster: east, timeZone: Europe/Helsinki}
                """.formatted(running.machines().data()));
        console = new ConsoleProcess(folder, "--sites", file.toString());
        page = new ConsolePage(browser.newTab());
        page.tab().open(console.address());
    }

    void letEastLiveAndDie() throws Exception {
        east.bringUp(Duration.ofMinutes(3), System.out::println);
        page.await(EAST + "[data-state=well]", "0 guests");
        east.cluster().killAll();
    }

    /** West begins to answer at the addresses of East. */
    void proveThatWestIsNotTakenForEast() throws Exception {
        page.await(EAST + "[data-state=not-reached]", "Not reached since");
        page.await(WEST + "[data-state=well]", "1 guest answers");
        assertThat(page.text("#sites tbody tr")).startsWith("East");
        page.proveAccessible("console-sites");
        String misled = EAST + ":not([data-state=not-reached])";
        page.watchFor(misled);

        for (String node : west.nodes()) {
            for (int port : List.of(Ports.BROKER, Ports.HTTP)) {
                relays.add(AddressRelay.from(east.config().addressOf(node), west.addressOf(node), port));
            }
        }

        assertThat(page.await(EAST, "belong to another cluster")).doesNotContain("1 guest");
        assertThat(page.tab().evaluate("Object.keys(watched)")).isEmpty();
        page.await(WEST + "[data-state=well]");
        assertThat(page.tab().complaints()).isEmpty();
    }

    @Override
    public void close() {
        relays.forEach(AddressRelay::close);
        console.close();
        east.cluster().killAll();
    }
}
