package dev.holdfast.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The suite, with real commands in a real repository. */
@Timeout(120)
class SuiteTest {

    private static final String TWO_UNITS = """
            first  | 10m | one | true
            second | 10m | two | true
            """;

    @TempDir
    Path folder;

    @Test
    void aFailureOrAMissingToolStopsNoOtherUnitAndIsNoPass() throws Exception {
        Checkout checkout = checkout("""
                broken   | 1m | one | echo 'failed: a row was lost'; exit 1
                toolless | 1m | one | no-such-tool --version
                sound    | 1m | one | true
                """);

        assertThat(checkout.suite("--for", "60m").code()).isEqualTo(1);

        Checkout.Said status = checkout.suite("--status");
        assertThat(status.code()).isEqualTo(1);
        assertThat(status.text())
                .containsPattern("broken failed .* a row was lost")
                .containsPattern("toolless skipped .* no-such-tool")
                .contains("sound passed", "3 units: 1 passed, 1 failed, 1 skipped");
        assertThat(checkout.root().resolve("target/suite/broken.failed.log"))
                .content()
                .contains("a row was lost");
    }

    @Test
    void aSkipIsAPassOnlyIfTheUnitNamesEveryThingThatIsMissing() throws Exception {
        Checkout checkout = checkout("""
                named   | 1m | one | echo 'skipped: no KVM'; echo '1 passed, 0 failed, 1 skipped'; exit 77 | no KVM|no TPM
                unnamed | 1m | one | echo 'skipped: no KVM'; echo 'skipped: no QEMU'; exit 77 | no KVM
                silent  | 1m | one | exit 77 | .*
                """);

        checkout.suite("--for", "60m");

        assertThat(checkout.suite("--status").text())
                .contains("named passed", "silent skipped")
                .containsPattern("unnamed skipped .* no QEMU");
    }

    @Test
    void aUnitInWhichNoTestRanHasNotPassedAndStaysDue() throws Exception {
        Checkout checkout = checkout("""
                all   | 1m | one | echo 'skipped: UiIT#opens(): Assumption failed: no image'; $SAYS 1 skipped; exit 77 | no image
                plain | 1m | one | echo 'skipped: no KVM'; exit 77 | no KVM
                empty | 1m | one | $SAYS 0 skipped
                """.replace("$SAYS", "echo 0 passed, 0 failed,"));

        assertThat(checkout.suite("--for", "60m").code()).isEqualTo(1);

        Checkout.Said status = checkout.suite("--status");
        assertThat(status.code()).isEqualTo(1);
        assertThat(status.text())
                .containsPattern("all untested .* no test ran: no image")
                .containsPattern("plain untested .* no test ran: no KVM")
                .containsPattern("empty untested .* no test ran: none was found")
                .contains("3 units: 3 untested");
        assertThat(checkout.suite("--for", "60m", "--dry-run").text()).contains("3 units are to run");
    }

    @Test
    void aPassAfterAFailureIsFlakyUntilItsCauseIsNamed() throws Exception {
        Checkout checkout = checkout("racy | 1m | one | [ -e target/tried ] || { touch target/tried; exit 1; }");
        checkout.suite("racy");

        assertThat(checkout.suite("racy").code()).isEqualTo(1);
        checkout.suite("racy");
        assertThat(checkout.suite("--status").text()).contains("racy flaky", "--cause racy");
        assertThat(checkout.suite("--status").code()).isEqualTo(1);
        assertThat(checkout.suite("--for", "60m").text()).contains("0 units are to run");

        checkout.suite("--cause", "racy", "a race\twith the first start");

        assertThat(checkout.suite("--status").code()).isZero();
        assertThat(checkout.suite("--status").text()).contains("a race with the first start");
        assertThat(checkout.suite("--cause", "racy", "again").code()).isEqualTo(2);
    }

    @Test
    void aResultThatIsSavedWhileAnotherUnitRunsIsKept() throws Exception {
        Checkout checkout = checkout("""
                quick | 1m | one | true
                slow  | 1m | two | cp target/saved infra/ci/results.tsv
                """);
        checkout.suite("quick");
        Files.move(checkout.root().resolve(ResultFile.PATH), checkout.root().resolve("target/saved"));

        checkout.suite("slow");

        assertThat(checkout.suite("--status").text()).contains("quick passed", "slow passed");
    }

    @Test
    void aPassHoldsUntilAPathThatTheUnitCoversChanges() throws Exception {
        Checkout checkout = checkout(TWO_UNITS);
        checkout.suite("--for", "60m");
        checkout.commit();
        assertThat(checkout.suite("--status").code()).isZero();

        checkout.write("two/new file", "3");

        assertThat(checkout.suite("--status").text()).contains("first passed", "second outdated");
        assertThat(checkout.suite("--for", "60m", "--dry-run").text().lines())
                .contains("second")
                .doesNotContain("first");
    }

    @Test
    void aPassOnUncommittedChangesIsNoPassOfTheCommit() throws Exception {
        Checkout checkout = checkout(TWO_UNITS);
        checkout.write("one/code", "mended");
        checkout.suite("first");

        checkout.write("one/code", "1");

        assertThat(checkout.suite("--status").text()).containsPattern("first outdated .* with uncommitted changes");
    }

    @Test
    void changedRunsOnlyWhatTheChangeTouches() throws Exception {
        Checkout checkout = checkout(TWO_UNITS).cloneTo(folder.resolve("clone"));
        checkout.write("two/code", "changed");
        String change = checkout.commit();

        assertThat(checkout.suite("--changed").code()).isZero();

        assertThat(checkout.suite("--status").text()).contains("first never run", "second passed " + change);
        assertThat(checkout.suite("--changed").text()).contains("0 units are to run");
    }

    @Test
    void sinceACommitOnlyLaterPassesCount() throws Exception {
        Checkout checkout = checkout(TWO_UNITS);
        checkout.suite("first");
        String release = checkout.commit();
        checkout.suite("second");

        assertThat(checkout.suite("--status", "--since", release).text()).contains("first outdated", "second passed");
        checkout.suite("--for", "60m", "--since", release);
        assertThat(checkout.suite("--status", "--since", release).code()).isZero();
    }

    @Test
    void whatDoesNotFitIntoTheTimeIsLeftForTheNextRun() throws Exception {
        Checkout checkout = checkout("""
                first  | 10m | one | touch target/ran
                second | 40m | one | true
                third  | 10m | one | true
                """);
        Instant start = Instant.parse("2027-01-01T00:00:00Z");
        Path ran = checkout.root().resolve("target/ran");

        checkout.suite(() -> Files.exists(ran) ? start.plus(Duration.ofMinutes(50)) : start, "--for", "1h");

        assertThat(checkout.suite("--status").text()).contains("first passed", "second never run", "third passed");
    }

    @Test
    void aUnitThatHangsIsEndedAtItsLimitWithAllThatItStarted() throws Exception {
        Checkout checkout = checkout("hung | 2s | one | setsid sleep 600 & echo $! > target/pid; sleep 600");

        checkout.suite("hung");

        assertThat(checkout.suite("--status").text()).containsPattern("hung failed .* ended at its limit");
        assertThat(runs(checkout.root().resolve("target/pid"))).isFalse();
    }

    @Test
    void anInterruptedSuiteGoesOnInAnotherClone() throws Exception {
        Checkout checkout = checkout("""
                first  | 1m | one | true
                second | 1m | one | [ -z "$HANG" ] || { echo $$ > target/pid.new; mv target/pid.new target/pid; exec sleep 600; }
                """);
        Path pid = checkout.root().resolve("target/pid");
        ProcessBuilder command = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        Path.of("target/classes").toAbsolutePath().toString(),
                        Main.class.getName(),
                        "--no-build",
                        "--for",
                        "60m")
                .directory(checkout.root().toFile());
        command.environment().put("HANG", "yes");
        Process suite = command.start();
        while (suite.isAlive() && !Files.exists(pid)) {
            suite.waitFor(Duration.ofMillis(20));
        }

        suite.toHandle().destroy();
        suite.waitFor();

        assertThat(runs(pid)).isFalse();
        checkout.commit();
        Checkout other = checkout.cloneTo(folder.resolve("other"));
        assertThat(other.suite("--status").text()).contains("first passed", "second never run");
        assertThat(other.suite("--for", "60m").text()).contains("second passed").doesNotContain("first");
        assertThat(other.suite("--status").code()).isZero();
    }

    @Test
    void aWrongLineOrOptionIsNamedWithItsRemedy() throws Exception {
        Checkout checkout = checkout("\uFEFF# saved by Notepad\r\nfirst\t|\t10M\t|\tone\t|\ttrue\r\n");
        assertThat(checkout.suite("FIRST").code()).isZero();

        assertThat(checkout.suite("--for", "60").text()).contains("--for is '60'", "60m");
        assertThat(checkout.suite("--changed").text()).contains("no upstream", "--since COMMIT");
        assertThat(checkout.suite("third").text()).contains("no unit 'third'");
        assertThat(checkout.suite("--status", "--since", "nowhere").code()).isEqualTo(2);
        checkout.write(ResultFile.PATH, "<<<<<<< HEAD\n");
        assertThat(checkout.suite("--status").text()).contains("results.tsv, line 1", "After a merge");
        checkout.write(UnitFile.PATH, "first | soon | one | true");
        assertThat(checkout.suite("--status").text()).contains("units.txt, line 1", "'soon'");
    }

    private Checkout checkout(String units) throws Exception {
        return Checkout.withUnits(folder.resolve("checkout"), units);
    }

    /** A process that has ended but is not reaped has no command any more. */
    private static boolean runs(Path pid) throws Exception {
        return ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                .flatMap(process -> process.info().command())
                .isPresent();
    }
}
