package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.release.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Debian packages in a fresh Debian without any Java. */
@Tag("long")
@NeedsDocker
class PackageIT {

    private static final Path PACKAGE = Path.of("..", "infra", "debian", "target", "holdfast.deb");
    private static final Path WITH_RUNTIME = PACKAGE.resolveSibling("holdfast_amd64.deb");
    private static final Path LABORATORY = PACKAGE.resolveSibling("holdfast-lab.deb");
    private static final String DATA = "/var/lib/holdfast/try";
    /** The version of the packages of 0.1, 0.2 and 0.3. */
    private static final String UNNUMBERED = "0.1.0~SNAPSHOT";

    private String container;

    @BeforeEach
    void aFreshDebian() {
        SharedMachines.end();
        container = "holdfast-package-" + ProcessHandle.current().pid();
        run("docker", "run", "-d", "--init", "--name", container, NeedsDocker.Condition.base(), "sleep", "900");
        run("docker", "cp", PACKAGE.toAbsolutePath().normalize().toString(), container + ":/tmp/holdfast.deb");
        run("docker", "cp", WITH_RUNTIME.toAbsolutePath().normalize().toString(), container + ":/tmp/holdfast_amd64.deb");
        run("docker", "cp", LABORATORY.toAbsolutePath().normalize().toString(), container + ":/tmp/holdfast-lab.deb");
    }

    @AfterEach
    void nothingIsLeft() {
        run("docker", "rm", "-f", container);
    }

    @Test
    void itIsInstalledAndIsRemovedWithoutItsData() throws IOException {
        assertThat(Files.size(PACKAGE)).isLessThan(105_000_000);
        in("dpkg", "-i", "--force-depends", "/tmp/holdfast.deb");
        assertThat(in("dpkg", "-s", "holdfast")).contains("Status: install ok", "Architecture: all").doesNotContainPattern("Recommends:.*zfs");
        assertThat(in("holdfast", "--version")).startsWith("holdfast " + Releases.CURRENT + "\n");
        String version = in("dpkg-query", "-W", "-f", "${Version}", "holdfast");
        assertThat(version).isEqualTo(Releases.CURRENT.toString());
        in("dpkg", "--compare-versions", version, "gt", UNNUMBERED);
        assertThat(in("cat", "/lib/systemd/system/holdfast@.service")).contains("ExecStart=/usr/bin/holdfast node run");

        in("rm", "-r", "/opt/java");
        assertThat(in("sh", "-c", "! command -v java && ! holdfast --version")).contains("install holdfast_amd64.deb");

        in("chmod", "711", "/var/lib/holdfast");
        in("dpkg", "-i", "/tmp/holdfast_amd64.deb");
        assertThat(in("dpkg", "-s", "holdfast")).contains("Architecture: amd64", "/etc/needrestart/conf.d/holdfast.conf");
        assertThat(in("stat", "-c", "%a", "/var/lib/holdfast")).as("an upgrade closes no way to guests' data").contains("711");

        assertThat(in("dpkg", "-L", "holdfast"))
                .contains("/usr/share/man/man1/holdfast-guest-add.1.gz", "/usr/share/bash-completion/completions/holdfast",
                        "/usr/share/doc/holdfast/getting-started.md", "/usr/share/doc/holdfast/architecture.svg",
                        "/usr/share/doc/holdfast/notices.txt", "/usr/share/doc/holdfast/operations.md")
                .doesNotContain("holdfast-lab-", "holdfast-simulator");
        assertThat(in("sh", "-c", "holdfast demo --profile fast; test $? = 2")).contains("apt install ./holdfast-lab.deb");

        assertThat(in("sh", "-c", "HOLDFAST_JAVA_OPTS=-Xlog:class+load holdfast --version | grep ' dev.holdfast.cli.Main '"))
                .contains("source: shared objects file");
        in("holdfast", "init", "--data", DATA, "--address=a=127.0.0.1", "--address=b=127.0.0.2", "--address=c=127.0.0.3");

        in("dpkg", "-i", "/tmp/holdfast-lab.deb");
        assertThat(in("holdfast", "scenario", "list")).contains("owner-pulled");

        in("dpkg", "-r", "--force-depends", "holdfast-lab", "holdfast");
        in("test", "!", "-e", "/usr/lib/holdfast");
        in("test", "-e", DATA + "/cluster.yaml");
    }

    @Test
    @Tag("release")
    void aClusterRunsOnItsRuntimeWhileThePackageIsReplaced() {
        in("rm", "-r", "/opt/java");
        in("dpkg", "-i", "/tmp/holdfast_amd64.deb");
        in("holdfast", "up", "--data", DATA, "--profile", "fast", "--timeout", "4m");
        assertThat(in("holdfast", "status", "--data", DATA)).contains("3 of 3 voters live").doesNotContain("restart is due");
        // Runtime and libraries are replaced under the nodes, which then start a guest.
        in("dpkg", "-i", "/tmp/holdfast_amd64.deb");
        in("holdfast", "guest", "add", "--data", DATA, "/usr/share/doc/holdfast/examples/web-server.yaml");
        in("holdfast", "guest", "add", "--data", DATA, "/usr/share/doc/holdfast/examples/guest.yaml");
        in("timeout", "180", "sh", "-c", "until grep -qs 'GET / ' " + DATA + "/*/logs/guest-files.log; do sleep 0.2; done");
        in("timeout", "180", "sh", "-c", "until holdfast status --data " + DATA + " | grep 'restart is due'; do :; done");
        in("timeout", "180", "sh", "-c", "until holdfast guest list -o json --data " + DATA
                + " | grep '\"guest\":\"shop-db\"' | grep '\"answering\":true'; do :; done");
        assertThat(in("holdfast", "node", "drain", "--data", DATA, "c")).contains("c may be stopped");
        in("holdfast", "down", "--data", DATA);
    }

    @Test
    @Tag("release")
    void theDemoRunsWithoutACheckoutOrAnotherJava() {
        in("rm", "-r", "/opt/java");
        in("dpkg", "-i", "/tmp/holdfast_amd64.deb", "/tmp/holdfast-lab.deb");

        assertThat(in("holdfast", "demo")).containsPattern("double runs +0,").containsPattern("verdict +PASS");
    }

    private String in(String... command) {
        String[] all = new String[command.length + 3];
        all[0] = "docker";
        all[1] = "exec";
        all[2] = container;
        System.arraycopy(command, 0, all, 3, command.length);
        return run(all);
    }

    private static String run(String... command) {
        try {
            Path said = Files.createTempFile("said", ".txt");
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile()).start();
            boolean ended = process.waitFor(6, TimeUnit.MINUTES);
            String text = Files.readString(said);
            Files.delete(said);
            System.out.println(String.join(" ", command) + "\n" + text);
            assertThat(ended ? process.exitValue() : -1).as("%s: %s", String.join(" ", command), text).isZero();
            return text;
        } catch (IOException failed) {
            throw new AssertionError(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }
}
