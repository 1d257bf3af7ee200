package dev.holdfast.console.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.console.http.Templates;
import dev.holdfast.console.page.Frame;
import dev.holdfast.console.page.SampleReadings;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.operations.guest.FixedHardware;
import dev.holdfast.operations.guest.SpecEdit;
import dev.holdfast.operations.guest.SpecText;
import dev.holdfast.spec.GuestKey;
import dev.holdfast.spec.GuestSpecFile;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FilledFormTest {

    private static final String MACHINE = """
            name: ward
            port: 80
            address: 10.77.0.50
            probe: {kind: http}
            machine:
              memory: 2GiB
              disks:
                - {file: system.raw, size: 20GiB}
                - {file: data.raw, size: 50GiB}
              network:
                - bridge: br0
            """;

    private static final String PROGRAM = """
            name: db
            port: 5432
            command: [run, --key, s3cret-a]
            environment: {LICENCE: s3cret-b, MODE: s3cret-c}
            probe: {kind: sql, url: "jdbc:postgresql://db/s3cret-d", password: s3cret-e, query: select 1}
            backup: {to: vault, every: 12h}
            """;

    private static GuestSpec spec(String text) {
        return SpecText.accepted(GuestSpecFile.parse("test", text));
    }

    /** What a browser sends of the form of that guest, with these names and values typed in. */
    private static Map<String, String> sent(String guest, String... typed) {
        Map<String, String> form = new HashMap<>();
        for (Setting setting : GuestSettings.of(spec(guest))) {
            form.put(setting.seenName(), setting.seen());
            setting.inputs()
                    .forEach(input -> form.put(input.name(), input.text().replace("\n", "\r\n")));
        }
        for (int at = 0; at < typed.length; at += 2) {
            form.put(typed[at], typed[at + 1]);
        }
        return form;
    }

    private static GuestSpec saved(String present, Map<String, String> sent) {
        SpecEdit edit = new SpecEdit(spec(present));
        new FilledForm(spec(present), sent).changes().forEach(edit::put);
        return edit.done();
    }

    private static String page(FilledForm form) {
        return Templates.render(
                "edit/form.jte",
                Map.of(
                        "frame", new Frame("clinic", "Edit", SampleReadings.visitor(Role.ADMINISTRATE)),
                        "guest", "ward",
                        "form", form,
                        "id", "1",
                        "who", "",
                        "why", "",
                        "problem", ""));
    }

    @Test
    void everyKeyOfTheSchemasHasAnInputOnThePage() {
        String pages = page(new FilledForm(spec(MACHINE), Map.of())) + page(new FilledForm(spec(PROGRAM), Map.of()));
        String withoutNumbers = pages.replaceAll("\\.\\d+\\.", ".");

        assertThat(GuestKey.all().stream()
                        .map(GuestKey::path)
                        .filter(key -> !withoutNumbers.contains(" name=\"" + key + "\"")))
                .containsExactlyInAnyOrder("name", "storedAs", "requestedState");
        assertThat(pages)
                .contains("name=\"machine.memory\" value=\"2GiB\"", "name=\"machine.disks.1.size\" value=\"50GiB\"")
                .contains("<option value=\"snapshots\" selected>", "Memory <span class=\"waits\">", "Mirror</label>")
                .doesNotContain("s3cret");
    }

    @Test
    void aFormThatIsSentAsItCameChangesNothing() {
        assertThat(new FilledForm(spec(MACHINE), sent(MACHINE)).changes()).isEmpty();
        assertThat(new FilledForm(spec(PROGRAM), sent(PROGRAM)).changes()).isEmpty();
    }

    @Test
    void valuesListsAndEntriesAreChangedAddedAndRemoved() {
        Map<String, String> form = sent(
                MACHINE,
                "machine.memory",
                " 4GiB ",
                "replication.mode",
                "synchronous",
                "after",
                "dns, ldap",
                "backup.to",
                "vault",
                "remove.machine.disks.1",
                "on",
                "machine.disks.2.file",
                "/srv/a b.iso",
                "machine.disks.2.kind",
                "cdrom",
                "machine.network.0.bridge",
                "",
                "machine.network.0.forward",
                "8080=80\r\n2222 = 22");

        assertThat(saved(MACHINE, form))
                .isEqualTo(spec(MACHINE.replace("2GiB", "4GiB")
                                .replace("data.raw, size: 50GiB", "/srv/a b.iso, kind: cdrom")
                                .replace("bridge: br0", "forward: {8080: 80, 2222: 22}")
                        + "replication: {mode: synchronous}\nafter: [dns, ldap]\nbackup: {to: vault}"));
    }

    @Test
    void hiddenValuesAreKeptBesideTheOnesThatAreTyped() {
        Map<String, String> form = sent(PROGRAM, "environment", "LICENCE=(masked)\r\nNEW=a=b, [c", "port", "5433");

        assertThat(saved(PROGRAM, form))
                .isEqualTo(
                        spec(PROGRAM.replace("MODE: s3cret-c", "NEW: 'a=b, [c'").replace("5432", "5433")));
    }

    @Test
    void aMaskNeverBecomesAValue() {
        Map<String, String> form = sent(PROGRAM, "command", "(masked)\r\n--more", "environment", "RENAMED=(masked)");

        assertThat(new FilledForm(spec(PROGRAM), form).errors()).containsOnlyKeys("command", "environment");
    }

    @Test
    void anotherKindOfProbeAndAnEmptyTargetTakeTheirKeysAlong() {
        GuestSpec saved = saved(PROGRAM, sent(PROGRAM, "probe.kind", "tcp", "backup.to", ""));

        assertThat(saved.probe()).isInstanceOf(ProbeSpec.Tcp.class);
        assertThat(saved.backup()).isNull();
    }

    @Test
    void whatSomebodyElseChangedMeanwhileStays() {
        String meanwhile = MACHINE.replace("50GiB", "60GiB") + "priority: 5";

        assertThat(saved(meanwhile, sent(MACHINE, "machine.memory", "4GiB")))
                .isEqualTo(spec(meanwhile.replace("2GiB", "4GiB")));
    }

    @Test
    void whatBothChangedIsAskedAgain() {
        String meanwhile = MACHINE.replace("2GiB", "8GiB").replace("    - {file: system.raw, size: 20GiB}\n", "");
        FilledForm form = new FilledForm(
                spec(meanwhile), sent(MACHINE, "machine.memory", "4GiB", "remove.machine.disks.0", "on"));

        assertThat(form.errors()).containsOnlyKeys("machine.memory", "machine.disks");
        assertThatThrownBy(form::changes).hasMessageContaining("somebody else, and is '8GiB' now");
        assertThat(page(form))
                .contains("name=\"machine.memory\" value=\"4GiB\"")
                .doesNotContain("checked");
    }

    @Test
    void aHiddenValueThatBothChangedIsAskedAgain() {
        FilledForm form =
                new FilledForm(spec(PROGRAM.replace("s3cret-e", "s3cret-f")), sent(PROGRAM, "probe.password", "mine"));

        assertThat(form.errors()).containsOnlyKeys("probe.password");
        assertThat(page(form)).doesNotContain("s3cret");
    }

    @Test
    void aRefusedValueStaysInItsInputAndIsNamed() {
        FilledForm form = new FilledForm(
                spec(MACHINE),
                sent(
                        MACHINE,
                        "machine.memory",
                        "<lots>",
                        "restart.maxRestarts",
                        "999",
                        "remove.machine.disks.0",
                        "on",
                        "machine.disks.1.size",
                        "big"));

        assertThat(form.errors()).containsOnlyKeys("machine.memory", "restart.maxRestarts", "machine.disks.1.size");
        assertThat(form.errors().get("machine.disks.1.size")).startsWith("machine.disks.1.size 'big' must");
        assertThat(page(form))
                .contains("value=\"999\"", "value=\"big\"", " checked>", "&lt;lots")
                .doesNotContain("<lots");
    }

    @Test
    void aRuleAboutSeveralKeysIsShownAtOneOfThem() {
        assertThat(new FilledForm(spec(PROGRAM), sent(PROGRAM, "replication.onHookFailure", "drop")).errors())
                .containsOnlyKeys("replication.onHookFailure");
        assertThat(new FilledForm(spec(MACHINE), sent(MACHINE, "machine.memory", "1MiB")).errors())
                .containsOnlyKeys("machine.memory");
    }

    @Test
    void aCardThatMovesUpKeepsItsHardwareAddress() {
        String twoCards = MACHINE + "    - bridge: br1\n";

        assertThat(saved(twoCards, sent(twoCards, "remove.machine.network.0", "on"))
                        .machine()
                        .network())
                .extracting(MachineNetwork::bridge, MachineNetwork::mac)
                .containsExactly(tuple("br1", FixedHardware.defaultMac(spec(twoCards), 1)));
    }
}
