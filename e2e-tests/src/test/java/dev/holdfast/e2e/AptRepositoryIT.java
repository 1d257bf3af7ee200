package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.release.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** apt in a fresh Debian without a network, and the repository of {@code infra/debian/make-repository}. */
@Tag("release")
@NeedsDocker
class AptRepositoryIT {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final String CONTAINER =
            "holdfast-apt-" + ProcessHandle.current().pid();
    private static final String KEY = "releases@holdfast.invalid";
    private static final String KEYRING = "/etc/apt/keyrings/holdfast.asc";
    private static final String APT = "apt-get -q -y -o Dpkg::Options::=--force-unsafe-io ";
    private static final String RELEASE = Releases.CURRENT.toString();
    private static final String GUARD_RUNS = "grep -qsa 'Guard[M]ain' /proc/[0-9]*/cmdline";
    private static final int APT_FAILED = 100;
    private static final Map<String, String> FORMER_PAGES = Map.of(
            "console-access.md", "console.md",
            "databases.md", "guests.md",
            "disaster.md", "restoring.md",
            "import.md", "machines.md",
            "operations.md", "README.md",
            "sites.md", "console.md",
            "watchdog.md", "fencing.md");

    @TempDir
    static Path folder;

    private static String lastRelease;
    private static String olderRelease;

    @BeforeAll
    static void aSignedRepository() throws Exception {
        lastRelease =
                onHost(0, "infra/ci/old-package 37155f88").lines().toList().getLast();
        olderRelease =
                onHost(0, "infra/ci/old-package 50a56ebb").lines().toList().getLast();
        onHost(0, "mkdir -m 700 $GNUPGHOME");
        for (String key : List.of(KEY, "stranger@holdfast.invalid")) {
            onHost(0, "gpg --batch --passphrase '' --quick-generate-key " + key + " ed25519 sign never");
        }
        onHost(0, "infra/debian/make-repository " + KEY + " " + repository());
        onHost(0, "gpg --armor --export stranger@holdfast.invalid > " + repository() + "/stranger.asc");
    }

    @AfterAll
    static void theAgentEnds() throws Exception {
        onHost(0, "gpgconf --kill gpg-agent");
    }

    @BeforeEach
    void aFreshDebianThatKnowsOnlyThisRepository() throws Exception {
        onHost(
                0,
                "docker run -d --init --net none --name %s -v %s:/srv/holdfast:ro -v %s:/srv/0.4:ro -v %s:/srv/0.3:ro %s sleep 1800"
                        .formatted(CONTAINER, repository(), lastRelease, olderRelease, NeedsDocker.Condition.base()));
        in(0, "rm -rf /etc/apt/sources.list /etc/apt/sources.list.d/* /opt/java");
        in(
                0,
                "echo 'deb [signed-by=" + KEYRING
                        + "] file:/srv/holdfast stable main' > /etc/apt/sources.list.d/holdfast.list");
        in(0, "cp /srv/holdfast/holdfast.asc " + KEYRING);
    }

    @AfterEach
    void nothingIsLeft() throws Exception {
        onHost(0, "docker rm -f " + CONTAINER);
    }

    @Test
    void aptInstallsWithTheKeyAndRefusesWithoutIt() throws Exception {
        for (String withoutTheKey : List.of("rm ", "cp /srv/holdfast/stranger.asc ")) {
            in(0, withoutTheKey + KEYRING);
            assertThat(in(APT_FAILED, APT + "update")).contains("NO_PUBKEY", "is not signed");
            assertThat(in(APT_FAILED, APT + "install holdfast")).contains("Unable to locate package holdfast");
        }

        in(0, "cp /srv/holdfast/holdfast.asc " + KEYRING);
        assertThat(in(0, APT + "update")).doesNotContain("W: ", "N: ");
        in(0, APT + "install holdfast holdfast-lab");

        assertThat(in(0, "holdfast --version")).startsWith("holdfast " + RELEASE + "\n");
        assertThat(in(0, "holdfast scenario list")).contains("owner-pulled");
    }

    @Test
    void aptUpgradesTheLastRelease() throws Exception {
        installAndStartANode("0.4");
        assertThat(in(0, "holdfast --version")).startsWith("holdfast 0.4.0\n");
        in(0, "sha256sum /var/lib/holdfast/try/*/node.yaml /var/lib/holdfast/try/cluster.yaml > /tmp/sums");

        in(0, APT + "update && " + APT + "upgrade");

        in(0, GUARD_RUNS);
        assertThat(installed()).containsExactly("holdfast amd64 " + RELEASE, "holdfast-lab all " + RELEASE);
        assertThat(in(0, "holdfast --version")).startsWith("holdfast " + RELEASE + "\n");
        in(0, "sha256sum --quiet --check /tmp/sums");
        for (Map.Entry<String, String> page : FORMER_PAGES.entrySet()) {
            assertThat(in(0, "readlink -e /usr/share/doc/holdfast/" + page.getKey()))
                    .isEqualTo("/usr/share/doc/holdfast/" + page.getValue() + "\n");
        }
    }

    @Test
    void aptUpgradesAnOlderReleaseOnlyOnceItsNodeIsStopped() throws Exception {
        installAndStartANode("0.3");
        in(0, "sha256sum /usr/bin/holdfast /usr/lib/holdfast/lib/*.jar > /tmp/sums");
        List<String> before = installed();

        assertThat(in(APT_FAILED, APT + "update && " + APT + "install holdfast"))
                .contains("Upgrade to " + Releases.OLDEST_PEER + " first", "or stop all nodes");

        assertThat(installed()).isEqualTo(before);
        in(0, "sha256sum --quiet --check /tmp/sums && " + GUARD_RUNS);

        in(0, "kill $(cat /tmp/node.pid) && timeout 120 sh -c \"while " + GUARD_RUNS + "; do sleep 1; done\"");
        in(0, "find /var/lib/holdfast -name '*.yaml' -exec sha256sum {} + > /tmp/sums");
        in(0, APT + "install holdfast");

        assertThat(installed()).containsExactly("holdfast amd64 " + RELEASE, "holdfast-lab all " + RELEASE);
        in(0, "sha256sum --quiet --check /tmp/sums");
    }

    @Test
    void aptAlsoRefusesIfTheLastReleaseIsInstalledButTheOlderNodeStillRuns() throws Exception {
        installAndStartANode("0.3");
        in(0, APT + "install /srv/0.4/holdfast_amd64.deb /srv/0.4/holdfast-lab.deb");

        assertThat(in(APT_FAILED, APT + "update && " + APT + "install holdfast"))
                .contains("restart the node");

        assertThat(installed()).containsExactly("holdfast amd64 0.4.0", "holdfast-lab all 0.4.0");
    }

    private static void installAndStartANode(String release) throws Exception {
        in(0, APT + "install /srv/%s/holdfast_amd64.deb /srv/%<s/holdfast-lab.deb".formatted(release));
        in(
                0,
                "holdfast init --data /var/lib/holdfast/try --address=a=127.0.0.1 --address=b=127.0.0.2 --address=c=127.0.0.3");
        in(0, "holdfast node run /var/lib/holdfast/try/a > /tmp/node.log 2>&1 & echo $! > /tmp/node.pid");
        in(0, "timeout 60 sh -c \"until " + GUARD_RUNS + "; do sleep 1; done\" || { cat /tmp/node.log; false; }");
    }

    @Test
    void onAmd64ThePackageWithJavaReplacesThatWithout() throws Exception {
        // This Debian lacks procps.
        in(0, "dpkg --force-unsafe-io --force-depends -i /srv/0.4/holdfast.deb");

        in(0, APT + "update && " + APT + "install holdfast");

        assertThat(installed()).containsExactly("holdfast amd64 " + RELEASE);
        assertThat(in(0, "holdfast --version")).startsWith("holdfast " + RELEASE + "\n");
    }

    @Test
    void anotherArchitectureIsOfferedThePackageWithoutJava() throws Exception {
        in(0, "echo 'APT::Architecture arm64; APT::Architectures { arm64; };' > /etc/apt/apt.conf.d/arm64");

        in(0, APT + "update");

        assertThat(in(0, "apt-cache show holdfast"))
                .contains("Architecture: all", "Version: " + RELEASE)
                .doesNotContain("Architecture: amd64");
    }

    @Test
    void aPublishedVersionIsNeverReplaced() throws Exception {
        Path other = Files.createDirectories(folder.resolve("other/files/DEBIAN"));
        Files.writeString(other.resolve("control"), "Package: holdfast\nVersion: " + RELEASE + "\nArchitecture: all\n");
        onHost(0, "cd " + folder + "/other && chmod -R 755 files && dpkg-deb --build files holdfast.deb");

        assertThat(onHost(2, "infra/debian/make-repository " + KEY + " " + repository() + " " + folder + "/other"))
                .contains("is another build of this version");
        onHost(0, "cmp infra/debian/target/holdfast.deb " + repository() + "/pool/holdfast/all/*.deb");
    }

    private static Path repository() {
        return folder.resolve("repository");
    }

    private static List<String> installed() throws Exception {
        return in(0, "dpkg-query -W -f '${Status} ${Package} ${Architecture} ${Version}\\n' 'holdfast*'")
                .lines()
                .filter(line -> !line.contains("not-installed"))
                .map(line -> line.replace("install ok installed ", ""))
                .toList();
    }

    private static String in(int expected, String line) throws IOException, InterruptedException {
        return Command.run(expected, ROOT, List.of("docker", "exec", CONTAINER, "sh", "-c", line));
    }

    private static String onHost(int expected, String line) throws IOException, InterruptedException {
        return Command.run(expected, ROOT, List.of("env", "GNUPGHOME=" + folder.resolve("gnupg"), "sh", "-c", line));
    }
}
