package dev.holdfast.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.Holdfast;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.operations.support.BundleContents;
import dev.holdfast.operations.support.ClusterParts;
import dev.holdfast.operations.support.CommandOutput;
import dev.holdfast.operations.support.JournalSlice;
import dev.holdfast.operations.support.SecretSources;
import dev.holdfast.operations.support.Secrets;
import dev.holdfast.operations.support.SupportZip;
import dev.holdfast.operations.support.TimedQuestions;
import dev.holdfast.operations.support.Zips;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.view.journal.Outages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A journal in a file stands in for the cluster: status and export read it, the other commands find no cluster. */
class ClusterPartsTest {

    @TempDir
    private static Path shared;

    private static Path journal;

    private final Secrets secrets = new Secrets();
    private final BundleContents contents = new BundleContents(secrets);
    private final List<String> asked = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    @BeforeAll
    static void aJournal() throws IOException {
        journal = shared.resolve("incident.journal");
        Outages.export(journal);
    }

    @Test
    void theJournalInTheBundleReplaysAndAFailedPartCostsNoOther() throws IOException {
        Map<String, String> files = collect(() -> List.of(guest("LEAK-open")), Duration.ofMinutes(5));

        assertThat(files.get("status.txt")).contains(Outages.GUEST);
        Path unpacked = Files.writeString(
                folder.resolve("unpacked.journal"), files.get("cluster.journal"), StandardCharsets.ISO_8859_1);
        assertThat(SupportCommand.run(Holdfast.commandLine(), List.of("replay", "--file=" + unpacked))
                        .code())
                .isZero();
        assertThat(contents.missing())
                .allMatch(each -> each.why().contains(folder.toString()))
                .extracting(BundleContents.Missing::part)
                .containsExactly("doctor.txt", "settings.txt", "replicas.txt", "events.txt", "guests/db.yaml");
    }

    @Test
    void aGuestsPasswordIsMaskedInOutputsAndKeepsAJournalThatHoldsItOut() throws IOException {
        Map<String, String> files = collect(() -> List.of(guest(Outages.GUEST)), Duration.ofMinutes(5));

        assertThat(files).doesNotContainKey("cluster.journal");
        assertThat(files.get("status.txt")).contains("(masked)").doesNotContain(Outages.GUEST);
        assertThat(contents.text()).contains("cluster.journal: A password also appears");
    }

    @Test
    void aClusterThatNeverAnswersIsAskedNothingMoreAfterTheDeadline() throws IOException {
        Map<String, String> files = collect(
                () -> {
                    new CountDownLatch(1).await();
                    return List.of();
                },
                Duration.ofMillis(50));

        assertThat(asked).isSubsetOf("status", "doctor");
        assertThat(files.get("contents.txt")).contains("events.txt: No answer within 50 ms");
    }

    @Test
    void aClusterThatStopsAnsweringIsNotAskedOnceForEachGuest() throws IOException {
        GuestSpec guest = guest("LEAK-open");

        collect(() -> Collections.nCopies(20, guest), Duration.ofMinutes(5));

        assertThat(Collections.frequency(asked, "guest")).isLessThan(5);
        assertThat(contents.missing())
                .filteredOn(each -> each.part().startsWith("guests/"))
                .hasSize(20);
    }

    @Test
    void aJournalAboveTheLimitIsLeftOut() throws IOException {
        assertThat(JournalSlice.objection(journal, Files.size(journal), secrets))
                .isEmpty();
        assertThat(JournalSlice.objection(journal, Files.size(journal) - 1, secrets)
                        .orElseThrow())
                .contains("--since");
    }

    @Test
    void secretsAreFoundInSpecificationsAndInTheFilesThatTheyAndTheEnvironmentName() throws IOException {
        Path ofGuest = Files.writeString(folder.resolve("db.password"), "of-the-guest");
        Path ofUser = Files.writeString(folder.resolve("mine"), "of-the-user");
        Path ofRegistry = Files.writeString(folder.resolve("registry.properties"), """
                basic.auth.credentials.source=USER_INFO
                basic.auth.user.info=clinic:of-the-registry
                bearer.auth.token=of-the-bearer
                """);

        assertThat(SecretSources.of(guest("written-openly"))).containsExactly("written-openly");
        assertThat(SecretSources.of(guest("secret-file:" + ofGuest))).containsExactly("of-the-guest");
        assertThat(SecretSources.ofMachine(
                        new ClusterFolder(folder),
                        Map.of(
                                "HOLDFAST_PASSWORD_FILE", ofUser.toString(),
                                "HOLDFAST_REGISTRY_CONFIG", ofRegistry.toString())))
                .containsExactlyInAnyOrder("of-the-user", "of-the-registry", "of-the-bearer");
    }

    private Map<String, String> collect(Callable<List<GuestSpec>> specifications, Duration timeout) throws IOException {
        Path zip = folder.resolve("support.zip");
        try (SupportZip bundle = new SupportZip(zip, false, contents);
                TimedQuestions questions = new TimedQuestions(timeout)) {
            new ClusterParts(questions, this::run, secrets, contents, _ -> {})
                    .addTo(bundle, specifications, Instant.EPOCH);
            bundle.complete();
        }
        return Zips.read(zip);
    }

    private CommandOutput run(List<String> command) {
        asked.add(command.getFirst());
        List<String> arguments = new ArrayList<>(command);
        arguments.add(List.of("status", "export").contains(command.getFirst()) ? "--file=" + journal : "-d=" + folder);
        return SupportCommand.run(Holdfast.commandLine(), arguments);
    }

    private static GuestSpec guest(String password) {
        GuestSpecReading reading = GuestSpecFile.parse("db.yaml", """
                name: db
                command: [/bin/true]
                environment: {PGPASSWORD: '%s'}
                port: 5432
                probe: {kind: tcp}
                """.formatted(password));
        assertThat(reading).isInstanceOf(GuestSpecReading.Accepted.class);
        return ((GuestSpecReading.Accepted) reading).spec();
    }
}
