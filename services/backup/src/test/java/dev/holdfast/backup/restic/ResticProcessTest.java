package dev.holdfast.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.backup.remote.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With a script in place of restic, which can misbehave on demand. */
@Timeout(60)
class ResticProcessTest {

    private static final String ADDRESS = "rest:http://node:LEAK%2Flogin@127.0.0.1:1/";

    @TempDir
    private Path temp;

    @Test
    void secretsAreInPrivateFilesAndNeitherInArgumentsNorInTheEnvironment() throws Exception {
        List<String> seen = new ArrayList<>();

        repository("""
                echo "$@"; env; echo "oom $(cat /proc/$$/oom_score_adj)"
                stat -c 'mode %a' "$RESTIC_PASSWORD_FILE" "$RESTIC_REPOSITORY_FILE" "$TMPDIR"
                grep -q LEAK-key "$RESTIC_PASSWORD_FILE" && echo "nice $(( $(nice) - $(cut -d" " -f19 /proc/$PPID/stat) ))"
                """, Duration.ofMinutes(1)).run(List.of("ls"), seen::add);

        assertThat(seen)
                .containsSequence("mode 600", "mode 600", "mode 700")
                .contains("GOMAXPROCS=1", "ls --no-lock --no-cache");
        assertThat(seen).contains("oom 1000");
        assertThat(seen).noneMatch(line -> line.contains("LEAK") || line.startsWith("HOME="));
        assertThat(seen.getLast()).matches("nice [1-9][0-9]?");
        assertThat(temp.resolve("work")).isEmptyDirectory();
    }

    @Test
    void aFloodOfErrorsWithSecretsBecomesAShortMessageWithout() throws Exception {
        Repository repository = repository("""
                { cat "$RESTIC_REPOSITORY_FILE"; echo ' LEAK/login'; seq 2000; printf '%0390d' 0; cat "$RESTIC_PASSWORD_FILE"; } >&2
                exit 7
                """, Duration.ofMinutes(1));

        assertThatThrownBy(repository::snapshots)
                .hasMessageContainingAll("code 7", "http://127.0.0.1:1/db/")
                .hasMessageNotContainingAny("LEAK", "1000");
    }

    @Test
    void aRunThatRepeatsItsStatusAndIgnoresSigtermIsKilledAndUnlocked() throws Exception {
        Repository repository = repository("""
                [ "$1" = unlock ] && { touch "$0.unlocked"; exit; }
                trap '' TERM
                echo $$ > "$0.pid"
                while :; do echo '{"message_type":"status","bytes_done":5}'; sleep 0.2; done
                """, Duration.ofMillis(700));

        assertThatThrownBy(() -> repository.backup(temp, List.of("."), Progress.NONE))
                .hasMessageContaining("did not answer");

        assertThat(ProcessHandle.of(Long.parseLong(
                        Files.readString(temp.resolve("restic.pid")).strip())))
                .isEmpty();
        assertThat(temp.resolve("restic.unlocked")).exists();
    }

    @Test
    void aRestoreThatPrintsNothingShowsProgressByWhatItWrites() throws Exception {
        Path heard = temp.resolve("restic.heard");
        Repository repository = repository(
                "printf '%0500000d' 0 > /dev/null; until [ -e \"$0.heard\" ]; do sleep 0.05; done",
                Duration.ofMinutes(1), true);

        repository.restore("id", temp.resolve("back"), List.of(), 1_000_000, (_, done, total) -> {
            if (done >= 500_000 && done < total) {
                heard.toFile().mkdir();
            }
        });

        assertThat(heard).exists();
    }

    @Test
    void aRestoreThatMissesDataBecauseOfThinningIsNoDamage() throws Exception {
        Files.createFile(Files.createDirectories(temp.resolve("db/index")).resolve("old"));
        Repository repository = repository(
                "rm -f \"$(cat \"$RESTIC_REPOSITORY_FILE\")/index/old\"; echo '<data/0a1b> does not exist' >&2; exit 1",
                Duration.ofMinutes(1),
                true);

        assertThatThrownBy(() -> repository.restore("id", temp, List.of(), 0, Progress.NONE))
                .hasMessageContaining("was thinned out while");
        assertThatThrownBy(() -> repository.restore("id", temp, List.of(), 0, Progress.NONE))
                .hasMessageContaining("damaged or missing");
    }

    @Test
    void aSourceThatHangsIsNotBlamedOnTheTarget() throws Exception {
        Repository repository = repository("[ \"$1\" = unlock ] || exec sleep 60", Duration.ofMillis(200));

        assertThatThrownBy(() -> repository.backupStream("disk", List.of(), 1, _ -> LockSupport.park(), Progress.NONE))
                .hasMessageContaining("could not be read whole (it gave nothing for 200 ms)");
    }

    @Test
    void aConsumerThatThrowsEndsRestic() throws Exception {
        Repository repository = repository("exec yes", Duration.ofMinutes(1));

        assertThatThrownBy(() -> repository.run(List.of("ls"), _ -> {
                    throw new IllegalStateException("enough");
                }))
                .hasMessage("enough");
    }

    @Test
    void theExitCodesOfNewerVersionsHaveTheirSentences() throws Exception {
        Repository repository = repository("for last; do :; done; exit $last", Duration.ofMinutes(1));

        Map.of("10", "has no repository", "11", "locked", "12", "password does not open")
                .forEach((code, words) -> assertThatThrownBy(() -> repository.run(List.of("ls", code), _ -> {}))
                        .hasMessageContaining(words));
    }

    @Test
    void aFullServerThatRefusesTheSecondTryIsReportedAsFull() throws Exception {
        Repository repository = repository("""
                echo 'Save(<data/0a1b>) returned error, retrying after 1s: server response unexpected: Internal Server Error (500)' >&2
                echo 'Save(<data/0a1b>) returned error, retrying after 2s: server response unexpected: Forbidden (403)' >&2
                exit 1
                """, Duration.ofMinutes(1));

        assertThatThrownBy(() -> repository.backup(temp, List.of("."), Progress.NONE))
                .hasMessageContaining("because it is full");
    }

    @Test
    void aMissingResticIsNamed() {
        RunOptions missing = new RunOptions(temp + "/restic", Duration.ZERO, Duration.ZERO, Duration.ZERO, true);

        assertThatThrownBy(new Repository(new Target("vault", ADDRESS, "key", null, 0, missing), "db", temp)::snapshots)
                .hasMessageContaining("apt-get install restic");
    }

    private Repository repository(String script, Duration silence) throws IOException {
        return repository(script, silence, false);
    }

    private Repository repository(String script, Duration silence, boolean isFolder) throws IOException {
        Path program = temp.resolve("restic");
        Files.writeString(program, "#!/bin/sh\n[ \"$1\" = version ] && { echo restic 0.18.1; exit; }\n" + script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        RunOptions options =
                new RunOptions(program.toString(), silence, Duration.ofMinutes(1), Duration.ofMillis(1500), true);
        Target target = new Target("vault", isFolder ? temp.toString() : ADDRESS, "LEAK-key", null, 0, options);
        return new Repository(target, "db", temp.resolve("work"));
    }
}
