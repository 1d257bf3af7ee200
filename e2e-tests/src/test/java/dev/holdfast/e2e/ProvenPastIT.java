package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.audit.file.JournalFile;
import dev.holdfast.core.node.Timing;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * What the log proves after three failovers of a real cluster, to whoever asks; and what is rehearsed on it. The last of
 * the classes that share a cluster: what they did to it is the past that is looked into.
 */
@Order(90)
@Tag("long")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProvenPastIT {

    private static final int FAILOVERS = 3;
    private static final int FLIPS = 20;

    private TestCluster cluster;
    private int ownFailovers;

    @BeforeAll
    void threeFailovers() {
        cluster = TestCluster.withDatabase("past", Duration.ofSeconds(2));
        for (; ownFailovers == 0 || fencings().size() < FAILOVERS; ownFailovers++) {
            String owner = cluster.owner();
            cluster.kill(owner);
            cluster.awaitAnsweringElsewhere(owner);
            cluster.start(owner);
            cluster.awaitLive(owner);
            cluster.awaitReplicated();
        }
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private List<JsonNode> fencings() {
        return cluster.json(ExitCode.OK, "events", "--all").stream()
                .filter(event -> event.path("type").asText().equals("NodeFenced"))
                .toList();
    }

    @Test
    @Order(1)
    void everyDecisionIsTakenAgain() {
        JsonNode replayed = cluster.json(ExitCode.OK, "replay").getLast();

        assertThat(replayed.get("mismatches").asLong()).isZero();
        assertThat(replayed.get("decisions").asLong()).isGreaterThan(3 * FAILOVERS);
    }

    @Test
    @Order(2)
    void theJournalIsAsItWasWrittenAndACopyWithOneFlippedBitIsNot() throws IOException {
        JsonNode audited = cluster.json(ExitCode.OK, "audit").getLast();
        assertThat(audited.get("ok").asBoolean()).isTrue();

        Path whole = cluster.folder().resolve("incident.journal");
        cluster.holdfast(ExitCode.OK, "export", "--with-passwords", whole.toString());
        assertThat(cluster.json(ExitCode.OK, "audit", "--file", whole.toString()).getLast().get("ok").asBoolean()).isTrue();

        byte[] bytes = Files.readAllBytes(whole);
        SplittableRandom random = new SplittableRandom(7);
        Path flipped = cluster.folder().resolve("flipped.journal");
        int refused = 0;
        for (int i = 0; i < FLIPS; i++) {
            int at = random.nextInt(bytes.length);
            int bit = random.nextInt(Byte.SIZE);
            bytes[at] ^= (byte) (1 << bit);
            Files.write(flipped, bytes);
            bytes[at] ^= (byte) (1 << bit);
            if (cluster.holdfast("audit", "--file", flipped.toString(), "-o", "json").code() == ExitCode.OK) {
                // The file is deflated: padding, or a reference to equal bytes elsewhere, can change without any entry changing.
                assertThat(valuesOf(flipped)).as("bit %d of byte %d of %d", bit, at, bytes.length).isEqualTo(valuesOf(whole));
            } else {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    private static List<String> valuesOf(Path file) throws IOException {
        try (JournalFile exported = JournalFile.open(file)) {
            List<String> values = new ArrayList<>();
            exported.values().forEachRemaining(value -> values.add(new String(value, StandardCharsets.ISO_8859_1)));
            return values;
        }
    }

    @Test
    @Order(2)
    void thePasswordOfTheProbeIsNeitherShownNorExportedAndTheExportReplays() throws IOException {
        String guest = cluster.json(ExitCode.OK, "guest", "list").getFirst().get("guest").asText();
        Path file = cluster.folder().resolve("support.journal");

        cluster.holdfast(ExitCode.OK, "export", file.toString());

        assertThat(cluster.holdfast(ExitCode.OK, "guest", "show", guest)).contains("password: (masked)");
        assertThat(cluster.json(ExitCode.OK, "replay", "--file", file.toString()).getLast().get("mismatches").asLong()).isZero();
        cluster.holdfast(ExitCode.OK, "audit", "--file", file.toString());
        // User and password are both "shop", and follow each other.
        assertThat(valuesOf(file)).anyMatch(value -> value.contains("(masked)1")).noneMatch(value -> value.contains("\bshop\2\bshop"));
    }

    @Test
    @Order(2)
    void aSupportBundleHasAllItsPartsAndItsJournalReplays() throws IOException {
        Path bundle = cluster.folder().resolve("support.zip");
        Path journal = cluster.folder().resolve("bundled.journal");

        assertThat(cluster.json(ExitCode.OK, "support", bundle.toString()).getLast().get("missing")).isEmpty();

        try (FileSystem files = FileSystems.newFileSystem(bundle)) {
            for (String name : List.of("status.txt", "doctor.txt", "settings.txt", "replicas.txt", "events.txt", "a/logs/node.log")) {
                assertThat(Files.size(files.getPath(name))).as(name).isPositive();
            }
            assertThat(Files.readString(files.getPath("guests", cluster.database() + ".yaml"))).contains("password: (masked)");
            Files.copy(files.getPath("cluster.journal"), journal);
        }
        cluster.holdfast(ExitCode.OK, "replay", "--file", journal.toString());
    }

    @Test
    @Order(3)
    void whyReceiptAndTimelineFindTheirPartOfTheJournalByTheEvents() {
        String fenced = fencings().getLast().get("entity").asText();

        assertThat(List.of(
                        cluster.holdfast(ExitCode.OK, "why", fenced),
                        cluster.holdfast(ExitCode.OK, "why", cluster.database()),
                        cluster.holdfast(ExitCode.OK, "receipt", cluster.database()),
                        cluster.holdfast(ExitCode.OK, "timeline")))
                .allSatisfy(said -> assertThat(said).isNotBlank().doesNotContain("Reading the whole journal"));
    }

    @Test
    @Order(3)
    void whyEachNodeWasFencedIsToldWithRuleWitnessesAndProvenTime() {
        List<JsonNode> fencings = fencings();
        assertThat(fencings).hasSizeGreaterThanOrEqualTo(FAILOVERS);
        for (JsonNode fencing : fencings.subList(fencings.size() - FAILOVERS, fencings.size())) {
            String number = fencing.get("decision").asText();

            JsonNode why = cluster.json(ExitCode.OK, "why", number).getFirst();

            assertThat(why.get("rule").asText()).isEqualTo("R6_SILENCE");
            assertThat(why.get("profile").asText()).isEqualTo(Timing.FAST.profile());
            assertThat(why.get("evidence")).isNotEmpty();
            Set<String> witnesses = new HashSet<>();
            long proven = 0;
            for (JsonNode evidence : why.get("evidence")) {
                witnesses.add(evidence.get("witness").asText());
                proven = Math.max(proven, evidence.get("provenMs").asLong());
                assertThat(evidence.get("offset").asLong()).isGreaterThan(evidence.get("baseOffset").asLong());
            }
            assertThat(witnesses).doesNotContain(fencing.get("entity").asText());
            assertThat(proven).isGreaterThanOrEqualTo(why.get("tMs").asLong());
            assertThat(why.get("text").asText()).contains("silent");
        }
    }

    @Test
    @Order(4)
    void underCarefulSettingsEachFencingWouldHaveComeLater() {
        List<JsonNode> differences = cluster.json(ExitCode.OK, "what-if", "--profile", "careful").stream()
                .filter(each -> each.path("kind").asText().equals("fencing"))
                .toList();

        assertThat(differences).hasSizeGreaterThanOrEqualTo(FAILOVERS);
        // One that had come back before would not have been fenced at all.
        assertThat(differences).allSatisfy(each -> assertThat(each.get("change").asText()).isIn("later", "avoided"));
        assertThat(differences).filteredOn(each -> each.get("change").asText().equals("later"))
                .allSatisfy(each -> assertThat(each.get("deltaMs").asLong()).isPositive());
    }

    @Test
    @Order(5)
    void eachFailoverHasAReceiptToBeFiled() throws IOException {
        List<JsonNode> receipts = cluster.json(ExitCode.OK, "receipt").stream()
                .filter(each -> each.path("kind").asText().equalsIgnoreCase("failover"))
                .filter(each -> each.path("guest").asText().equals(cluster.database()))
                .toList();
        assertThat(receipts).hasSize(ownFailovers);
        for (JsonNode listed : receipts) {
            String number = listed.get("receipt").asText();
            Path page = cluster.folder().resolve("outage-" + number + ".html");

            JsonNode receipt = cluster.json(ExitCode.OK, "receipt", number, "--html", page.toString()).getFirst();

            assertThat(receipt.get("outageMs").asLong()).isPositive();
            assertThat(receipt.get("dataLossMs").isNumber()).isTrue();
            assertThat(receipt.get("snapshot").isNull()).isFalse();
            assertThat(page).content().contains("R6_SILENCE", "RPO");
        }
    }

    @Test
    @Order(6)
    @Tag("release")
    void aDrillMovesTheDatabaseThereAndBackAndOneTakesThePowerFromItsNode() {
        String home = cluster.owner();
        cluster.holdfast(ExitCode.OK, "drill", cluster.database(), "--why", "as every month");
        assertThat(cluster.runner()).contains(home);

        // Nobody pulls the plug by a slip of the hand.
        cluster.holdfast(ExitCode.USAGE, "drill", "--pull", cluster.database());
        String said = cluster.holdfast(ExitCode.OK, "drill", "--pull", cluster.database(), "--yes");

        assertThat(said).contains("PASSED", "saved as");
        assertThat(cluster.runner()).isPresent().get().isNotEqualTo(home);
        cluster.proveSafety();
    }

    @Test
    @Order(7)
    @Tag("release")
    void aDrillThatIsStoppedWhileTheLogIsAwaySwitchesItsNodeOnAgain() throws Exception {
        String home = cluster.owner();
        String other = home.equals("a") ? "b" : "a";
        cluster.awaitReplicated();
        Path said = cluster.folder().resolve("stopped-drill.txt");
        Process drill = new ProcessBuilder(DemoRun.holdfast(
                        "drill", "--pull", home, "--yes", "--data", cluster.machines().data().toString()))
                .redirectErrorStream(true).redirectOutput(said.toFile()).start();
        try {
            cluster.await("the drill takes the power", Duration.ofMinutes(1),
                    () -> contentOf(said).contains(home + " is powered off"));
            cluster.kill(other);
            drill.destroy();
            assertThat(drill.waitFor(30, TimeUnit.SECONDS)).as("the drill ends when it is told to").isTrue();
        } finally {
            drill.destroyForcibly();
        }

        assertThat(said).content().contains("stopped: switching " + home + " on again", home + " is on");
        assertThat(cluster.processes().node(home).isOn()).isTrue();
        cluster.start(other);
        cluster.awaitCalm();
        cluster.proveSafety();
    }

    private static String contentOf(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
