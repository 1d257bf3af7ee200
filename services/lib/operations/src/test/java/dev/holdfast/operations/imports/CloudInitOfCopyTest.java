package dev.holdfast.operations.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.spec.GuestSpecFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CloudInitOfCopyTest {

    private static final List<String> KEYS = List.of("ssh-ed25519 AAAAC3 desk");
    private static final GuestSpec COPY = SpecText.accepted(GuestSpecFile.parse("copy", """
            name: web-test
            address: 10.0.0.8
            port: 22
            probe: {kind: tcp}
            machine:
              memory: 1GiB
              disks: [{file: system.raw}, {file: cloud-init.iso, kind: cdrom, bus: scsi}]
              network: [{bridge: br0}]
            """));

    @TempDir
    private Path volume;

    @BeforeEach
    void needGenisoimage() {
        assumeTrue(SearchPath.here().has("genisoimage"), "infra/ci/prepare installs genisoimage");
    }

    @Test
    void aCopyHasItsOwnIdentityInTheNetworkOfItsOriginal() {
        CloudInit original = new CloudInit("web", KEYS, "10.0.0.7/22", "10.0.0.1", "10.0.0.2", false);
        original.bring(disc(), _ -> {});

        assertThat(CloudInitOfCopy.isNeeded(COPY)).isTrue();
        assertThat(CloudInitOfCopy.renew(volume, COPY)).contains("its own host name");

        assertThat(onDisc("meta-data")).contains("instance-id", "\"web-test\"").doesNotContain(original.identity());
        assertThat(onDisc("user-data")).contains(KEYS).doesNotContain("packages");
        assertThat(onDisc("network-config"))
                .contains("10.0.0.8/22", "10.0.0.1", "10.0.0.2", MachineProgram.defaultMac("web-test", 0));
        assertThat(volume.toFile().list()).containsExactly("cloud-init.iso");
    }

    @Test
    void aCopyAsksDhcpAndGetsTheAgentIfItsOriginalDid() {
        new CloudInit("web", KEYS, null, null, null, true).bring(disc(), _ -> {});

        CloudInitOfCopy.renew(volume, COPY);

        assertThat(onDisc("meta-data")).contains("\"web-test\"");
        assertThat(onDisc("user-data")).contains("qemu-guest-agent");
        assertThat(onDisc("network-config")).contains("\"dhcp4\":true", "\"dhcp-identifier\":\"mac\"");
    }

    @Test
    void aDiscThatAPersonMadeStays() throws IOException {
        Files.writeString(disc(), "something else");

        assertThat(CloudInitOfCopy.renew(volume, COPY)).contains("may stay down", "did not make it");

        assertThat(disc()).hasContent("something else");
    }

    @Test
    void aLinkOutOfTheVolumeIsNotRead(@TempDir Path elsewhere) throws IOException {
        Path other = elsewhere.resolve("other.iso");
        new CloudInit("other", KEYS, null, null, null, false).bring(other, _ -> {});
        Files.createSymbolicLink(disc(), other);

        assertThat(CloudInitOfCopy.renew(volume, COPY)).contains("did not make it");
    }

    private Path disc() {
        return volume.resolve("cloud-init.iso");
    }

    private String onDisc(String file) {
        return Tool.run(List.of("isoinfo", "-R", "-i", disc().toString(), "-x", "/" + file))
                .output();
    }
}
