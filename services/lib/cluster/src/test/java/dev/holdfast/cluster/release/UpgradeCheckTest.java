package dev.holdfast.cluster.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpgradeCheckTest {

    private static final int KNOWN = 1;
    private static final int UNKNOWN = 2;

    private final UpgradeCheck check =
            new UpgradeCheck(Version.parse("0.9.0"), Version.parse("0.7"), id -> id == KNOWN);

    @Test
    void aStoppedFolderOfAnyOlderReleaseOpens() {
        assertThat(check.refusal(Optional.empty(), Map::of)).isEmpty();
        assertThat(check.refusal(Optional.of(report("0.4.0", "0.1", KNOWN)), Map::of))
                .isEmpty();
    }

    @Test
    void aPeerThatIsTooOldIsRefused() {
        assertThat(beside(report("0.7.0", "0.1", KNOWN))).isEmpty();
        assertThat(beside(report("0.6.3", "0.1", KNOWN)))
                .contains("node b runs Holdfast 0.6.3, and 0.9.0 needs 0.7 or later on all running nodes. "
                        + "Upgrade to 0.7 first, or stop all nodes and start them with 0.9.0");
    }

    @Test
    void aNodeCanGoBackUntilTheNewerSchemasAreInForce() {
        VersionReport before = report("0.10.0", "0.9", KNOWN);
        assertThat(check.refusal(Optional.of(before), () -> Map.of("b", before)))
                .isEmpty();

        assertThat(check.refusal(Optional.of(report("0.10.0", "0.9", KNOWN, UNKNOWN)), Map::of))
                .contains(
                        "it last ran Holdfast 0.10.0, and 0.9.0 cannot read the schemas in force. Install 0.10.0 or later here");
    }

    @Test
    void aPeerTellsOfSchemasThatCameIntoForceWhileTheNodeWasOff() {
        assertThat(check.refusal(
                        Optional.of(report("0.10.0", "0.9", KNOWN)),
                        () -> Map.of("b", report("0.10.0", "0.9", KNOWN, UNKNOWN))))
                .contains(
                        "node b runs Holdfast 0.10.0, and 0.9.0 cannot read the schemas in force. Install 0.10.0 or later here");
    }

    @Test
    void aNewerReleaseSaysHowOldItsPeersMayBe() {
        assertThat(beside(report("0.12.0", "0.10", KNOWN)))
                .contains("node b runs Holdfast 0.12.0, which works only with 0.10 or later, and this is 0.9.0. "
                        + "Install 0.12.0 or later here");
    }

    @Test
    void noPeerKeepsANodeFromRestartingWithItsOwnRelease() {
        assertThat(check.refusal(Optional.of(report("0.9.0", "0.7", KNOWN)), () -> Map.of("b", report("0.3", "0.1"))))
                .isEmpty();
    }

    @Test
    void thisReleaseRunsBesideTheLastOneOnly() {
        UpgradeCheck ours = new UpgradeCheck(Releases.CURRENT, Releases.OLDEST_PEER, _ -> true);
        VersionReport last = report("0.4.0", "0.1");

        assertThat(ours.refusal(Optional.empty(), () -> Map.of("b", last))).isEmpty();
        for (String older : List.of("0.1", "0.2", "0.3")) {
            assertThat(ours.refusal(Optional.of(last), () -> Map.of("b", last, "c", report(older, "0.1"))))
                    .get()
                    .asString()
                    .contains("node c runs Holdfast " + older, "Upgrade to 0.4 first, or stop all nodes");
        }
    }

    private Optional<String> beside(VersionReport peer) {
        return check.refusal(Optional.empty(), () -> Map.of("b", peer));
    }

    private static VersionReport report(String version, String oldestPeer, Integer... schemas) {
        return new VersionReport(Version.parse(version), Version.parse(oldestPeer), "id", List.of(schemas));
    }
}
