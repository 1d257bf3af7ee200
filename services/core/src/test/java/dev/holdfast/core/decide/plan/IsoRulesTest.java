package dev.holdfast.core.decide.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.ClusterEvent.IsoOrdered;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.IsoAction;
import dev.holdfast.core.message.IsoReport;
import dev.holdfast.core.message.OperatorCommand.RequestIso;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IsoRulesTest {

    private static final String KEY = "a".repeat(64);

    private final Cluster cluster = Cluster.withDbOnA();

    @Test
    void anUploadIsOrderedToOneIncarnationAndAnsweredOnceByItsReport() {
        Incarnation b = cluster.machine("b").incarnation;
        String id = cluster.ask(new RequestIso("b", IsoAction.STORE, "debian.iso", 7, KEY));

        assertThat(cluster.last(IsoOrdered.class))
                .extracting(IsoOrdered::node, IsoOrdered::incarnation, IsoOrdered::command, IsoOrdered::viewer)
                .containsExactly("b", b, id, KEY);
        assertThat(cluster.state().answered()).doesNotContain(id);

        cluster.report(new IsoReport("b", new Incarnation(99, 1), id, true, "of another incarnation"));
        cluster.report(new IsoReport("b", b, id, false, "no room"));
        cluster.report(new IsoReport("b", b, id, true, "a second answer"));

        assertThat(cluster.last(CommandAnswered.class)).isEqualTo(new CommandAnswered(id, "b", false, "no room"));
    }

    @ParameterizedTest
    @CsvSource({
        "b, ../a/node.iso, 7, must end with .iso",
        "b, .hidden.iso, 7, must end with .iso",
        "b, node.yaml, 7, must end with .iso",
        "b, debian.iso, 0, must not be empty",
        "b, debian.iso, 34359738369, larger than 32GiB",
        "x, debian.iso, 7, no node 'x'"
    })
    void whatNoNodeTakesIsRefused(String node, String name, long bytes, String why) {
        CommandAnswered answer = cluster.ask("anna", new RequestIso(node, IsoAction.STORE, name, bytes, KEY), null);

        assertThat(answer.accepted()).isFalse();
        assertThat(answer.answer()).contains(why);
    }

    @Test
    void theLogKeepsOnlyWellFormedImagesAndNoMoreThanTheLimit() {
        List<IsoImage> named = Stream.concat(
                        Stream.of(new IsoImage("relative.iso", 1), new IsoImage("/" + "x".repeat(300) + "/a.iso", 1)),
                        IntStream.range(0, 50).mapToObj(i -> new IsoImage("/data/iso.images/" + i + ".iso", 1)))
                .toList();
        HostFacts facts =
                new HostFacts(new Usage(1000, 1), false, false, List.of(), UpsStatus.NONE, null, false, named);

        cluster.report(new HostReport("a", cluster.machine("a").incarnation, facts, null, Map.of(), 0, null));

        assertThat(cluster.state().plans().hosts().get("a").facts().isos())
                .isEqualTo(named.subList(2, 2 + IsoImage.MOST));
    }
}
