package dev.holdfast.console.manage;

import dev.holdfast.console.http.Request;
import dev.holdfast.console.page.Times;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.plan.BalancePolicy;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.guest.GuestAddresses;
import dev.holdfast.operations.iso.KnownIso;
import dev.holdfast.operations.plan.BalancePreview;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.Restarts;
import dev.holdfast.view.output.Size;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The form of a task as things stand: its choices, its present values, and what a person should know before. */
record TaskForm(Task task, ClusterState state, Request request) {

    boolean fits() {
        return switch (task.about()) {
            case NEW_GUEST, GUEST -> task.fits(guest());
            case ISO -> iso().filter(iso -> task.fits(iso, state)).isPresent();
            case CLUSTER -> task.fits(state.plans());
        };
    }

    List<Task.Field> fields() {
        return task.fields(guest(), request.visitor()).stream()
                .filter(field -> field != Task.Field.IMAGES || hasImages())
                .map(this::filled)
                .toList();
    }

    List<String> notes() {
        return switch (task) {
            case REBOOT ->
                Stream.concat(unwillingHosts().stream(), Cost.restartWarnings(Restarts.ofReboot(state)).stream())
                        .toList();
            case BALANCE ->
                BalancePreview.of(state, BalancePreview.policyOf(state)).lines();
            default -> List.of();
        };
    }

    private Task.Field filled(Task.Field field) {
        BalancePolicy policy = BalancePreview.policyOf(state);
        return switch (field.name()) {
            case "image" -> field.with(images());
            case "iso" -> hasImages() ? Task.Field.optional("iso", "Or the path of another image on the nodes") : field;
            case "backup" -> field.with(backups());
            case "address" ->
                task == Task.RESTORE && isBridged() && !GuestAddresses.needsNoAddress(guest().spec())
                        ? Task.Field.of("address", "Its own address on the bridge", "")
                        : field;
            case "as" -> field.with(freeName());
            case "run" -> field.with(commands());
            case "threshold" -> field.with("" + policy.threshold());
            case "above" -> field.with("" + policy.above());
            case "after" -> field.with(DurationText.of(policy.after()));
            case "rest" -> field.with(DurationText.of(policy.rest()));
            case "limit" -> field.with("" + policy.limit());
            case "cold" -> field.with(policy.cold() ? Task.Field.ALSO_COLD : Task.Field.ONLY_LIVE);
            default -> field;
        };
    }

    private boolean isBridged() {
        return guest().spec().machine() != null
                && guest().spec().machine().network().stream().anyMatch(card -> card.bridge() != null);
    }

    private boolean hasImages() {
        return task == Task.DISC || !KnownIso.all(state).isEmpty();
    }

    private SequencedMap<String, String> images() {
        SequencedMap<String, String> choices = new LinkedHashMap<>();
        if (task == Task.DISC) {
            choices.put(Task.Field.NONE, "None: eject the disc");
        }
        for (KnownIso iso : KnownIso.all(state)) {
            choices.put(
                    iso.image().path(),
                    iso.image().name() + ", " + Size.of(iso.image().bytes())
                            + (iso.lacking().isEmpty() ? "" : ", missing on " + String.join(", ", iso.lacking())));
        }
        return choices;
    }

    private SequencedMap<String, String> backups() {
        Backups backups = guest().backupsOrNone();
        SequencedMap<String, String> choices = new LinkedHashMap<>();
        choices.put(Task.Field.NONE, "The newest whose proof has not failed");
        for (Backup backup : backups.recent().reversed()) {
            choices.put(
                    backup.id(),
                    Times.whole(backup.dataAt()) + ", " + Backup.shortId(backup.id())
                            + (backup.isIncomplete() ? ", incomplete" : "")
                            + (backups.hasFailedItsProof(backup) ? ", its proof FAILED" : ""));
        }
        return choices;
    }

    /** A name has 40 characters at most. */
    private String freeName() {
        String stem = guest().name().substring(0, Math.min(guest().name().length(), 26)) + "-restored";
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> number == 1 ? stem : stem + "-" + number)
                .filter(name -> !state.guests().containsKey(name))
                .findFirst()
                .orElseThrow();
    }

    /** Those that every host allows. */
    private SequencedMap<String, String> commands() {
        List<List<String>> allowed = state.settings().nodes().stream()
                .map(node -> host(node).map(HostFacts::mayRun).orElse(List.of()))
                .toList();
        SequencedMap<String, String> choices = new LinkedHashMap<>();
        choices.put(Task.Field.NONE, "Run nothing");
        allowed.getFirst().stream()
                .filter(line -> allowed.stream().allMatch(lines -> lines.contains(line)))
                .forEach(line -> choices.put(line, "Run " + line));
        return choices;
    }

    private Optional<String> unwillingHosts() {
        return Optional.of(state.settings().nodes().stream()
                        .filter(node -> host(node).filter(HostFacts::mayReboot).isEmpty())
                        .collect(Collectors.joining(", ")))
                .filter(nodes -> !nodes.isEmpty())
                .map(nodes -> "This will be refused until host.yaml on " + nodes
                        + " allows it. Add the line: reboot: systemctl reboot");
    }

    private Optional<HostFacts> host(String node) {
        return state.plans().host(state.node(node)).map(HostState::facts);
    }

    private GuestState guest() {
        return task.about() == Task.About.GUEST
                ? state.guests().get(request.parameter("guest").orElse(""))
                : null;
    }

    private Optional<KnownIso> iso() {
        return KnownIso.at(state, request.parameter("image").orElse(""));
    }
}
