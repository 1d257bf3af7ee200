package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.host.process.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Types the lines that the manual gives for the programs around Holdfast, on hosts with Debian 13. */
@NullMarked
@Tag("release")
@NeedsMachines
class ManualRemediesIT {
    private static final Path REPOSITORY = Path.of("..");
    /** It has no packages, and answers 503 once the file /root/down is there. */
    private static final String MIRROR = """
            import http.server, os
            class Mirror(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    self.send_response(503 if os.path.exists('/root/down') else 200 if self.path.endswith('/Packages') else 404)
                    self.send_header('Content-Length', '0')
                    self.end_headers()
            server = http.server.HTTPServer(('127.0.0.1', 8080), Mirror)
            print('serving', flush=True)
            server.serve_forever()
            """;

    private static final String HOLD_DPKG_LOCK = """
            python3 -c "import fcntl, time
            lock = open('/var/lib/dpkg/lock-frontend', 'w')
            fcntl.lockf(lock, fcntl.LOCK_EX)
            print('locked', flush=True)
            time.sleep(3600)" & echo $! > holder; wait""";

    @Test
    void theUpdateScriptWaitsForDpkgAndFailsWithoutAMirror() throws Exception {
        String page = Files.readString(REPOSITORY.resolve("docs/maintenance.md"));
        int start = page.indexOf("#!/bin/sh -e");
        try (LabMachines lab = debian13()) {
            lab.write("a", "update", page.substring(start, page.indexOf("```", start)));
            lab.write("a", "mirror.py", MIRROR);
            lab.write("a", "/etc/apt/sources.list", "deb [trusted=yes] http://127.0.0.1:8080/ ./\n");
            lab.start("a", "python3 mirror.py").awaitOutput("serving");
            lab.start("a", HOLD_DPKG_LOCK).awaitOutput("locked");

            LabProcess update = lab.start("a", "chmod +x update && ./update");
            update.awaitOutput("Waiting for cache lock");
            lab.run("a", "kill $(cat holder)");
            update.await(0);

            assertThat(lab.start("a", "touch down && ./update").await(100)).contains("503");
        }
    }

    @Test
    void newMachinesGetTheCertificatesOf2023() throws Exception {
        String list = "virt-fw-vars -i /usr/share/OVMF/OVMF_VARS_4M.ms.fd --print --verbose";
        try (LabMachines lab = debian13()) {
            lab.run("a", "set -e\n" + commands("machines.md", "virt-fw-vars"));

            assertThat(lab.run("a", list))
                    .contains("Windows UEFI CA 2023", "Microsoft UEFI CA 2023", "KEK 2K CA 2023")
                    .contains("Windows Production PCA 2011");
        }
    }

    @Test
    void theCacheOfZfsIsLimitedAtOnceAndAfterABoot() throws Exception {
        String show =
                "\ngrep -w c_max /proc/spl/kstat/zfs/arcstats; cat /sys/module/zfs/parameters/zfs_arc_shrinker_limit\n";
        String script = commands("storage.md", "zfs_arc_max") + show + "rmmod zfs && modprobe zfs" + show;

        String printed = Command.run(
                0,
                REPOSITORY,
                List.of(
                        "env",
                        "HOLDFAST_DEBIAN=trixie",
                        "infra/ci/emulated-host",
                        "--memory",
                        "8192",
                        "--",
                        "bash",
                        "-ec",
                        script));

        assertThat(printed).containsPattern("(c_max +4 +4294967296\\s+0\\s+){2}");
    }

    private static LabMachines debian13() throws Exception {
        assumeTrue(SearchPath.here().has("mmdebstrap"), "infra/ci/prepare installs it");
        return new LabMachines(
                Command.run(0, REPOSITORY, List.of("infra/ci/debian-13")).strip(), List.of("a"));
    }

    private static String commands(String page, String words) throws IOException {
        return Transcript.block(page, words).stream()
                .map(Transcript.Entry::command)
                .collect(Collectors.joining("\n"));
    }
}
