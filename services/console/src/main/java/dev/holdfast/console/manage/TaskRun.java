package dev.holdfast.console.manage;

import dev.holdfast.console.http.Request;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.BalancePolicy;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.guest.GuestDeclaration;
import dev.holdfast.operations.guest.GuestSnapshots;
import dev.holdfast.operations.guest.MachineDrives;
import dev.holdfast.operations.guest.RollbackRequest;
import dev.holdfast.operations.imports.ImportAsGuest;
import dev.holdfast.operations.imports.NewMachine;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.imports.Wishes;
import dev.holdfast.operations.iso.IsoTransfers;
import dev.holdfast.operations.plan.PlannedWork;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.restore.BackupFinder;
import dev.holdfast.operations.restore.Choice;
import dev.holdfast.operations.restore.ClusterRestore;
import dev.holdfast.operations.restore.RestoreResult;
import dev.holdfast.view.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Hands a filled form to its use case. */
record TaskRun(OperationContext context, Request form) {

    /** Returns what holds now, or throws a {@link Failure}. */
    String run(Task task) {
        String guest = value("guest");
        return switch (task) {
            case CREATE -> create();
            case IMPORT -> importMachine();
            case SNAPSHOT -> said(new GuestSnapshots(context, guest).take(value("snapshot"), false));
            case ROLL_BACK -> said(new RollbackRequest(context, guest, value("snapshot")).run(context::say));
            case DELETE_SNAPSHOT -> ask(new OperatorCommand.DeleteSnapshot(guest, value("snapshot")));
            case END_MAINTENANCE -> ask(new OperatorCommand.EndGuestMaintenance(guest));
            case DISC -> said(new MachineDrives(context, guest).insert(iso().orElse(MachineDisk.NO_DISC)));
            case ADD_DISK ->
                said(new MachineDrives(context, guest).addDisk(value("file"), NewMachine.bytes("size", value("size"))));
            case POWER_BUTTON -> ask(new OperatorCommand.RequestAction(guest, GuestAction.POWER_BUTTON, null));
            case RESET -> ask(new OperatorCommand.RequestAction(guest, GuestAction.RESET, null));
            case EDIT -> EditForm.isMeant(form) ? EditForm.save(context, form) : edit(guest);
            case REMOVE -> said(context.operator().remove(guest, false));
            case RESTORE -> restore(guest);
            case COPY_ISO -> new IsoTransfers(context).copy(value("image"));
            case DELETE_ISO -> new IsoTransfers(context).delete(value("image"));
            case DISARM -> said(new PlannedWork(context).disarm(duration("for")));
            case ARM -> said(new PlannedWork(context).arm());
            case REBOOT ->
                said(new PlannedWork(context)
                        .reboot(new OperatorCommand.RebootCluster(
                                chosen("run").orElse(null), value("return").startsWith("Return"))));
            case CANCEL_REBOOT -> said(new PlannedWork(context).ask(new OperatorCommand.CancelReboot()));
            case BALANCE -> said(new PlannedWork(context).ask(new OperatorCommand.SetBalancing(policy())));
            case END_BALANCING -> said(new PlannedWork(context).ask(new OperatorCommand.SetBalancing(null)));
        };
    }

    private String create() {
        if (!value("cpus").matches("[0-9]{1,4}")) {
            throw Failure.badInput("processors '" + value("cpus") + "' must be a whole number");
        }
        return new NewMachine(
                        wishes(),
                        NewMachine.bytes("memory", value("memory")),
                        Integer.parseInt(value("cpus")),
                        NewMachine.bytes("disk", value("size")),
                        value("os").equals("Windows"),
                        value("os").contains("UEFI"),
                        value("accelerator").equals("Emulation"))
                .install(context, iso().orElse(""));
    }

    private String importMachine() {
        boolean onlyChecks = value("mode").equals("Only check");
        if (!onlyChecks && !writesToANode()) {
            throw Failure.failed("This console may not write to a node's folder, so it cannot import. As root on a "
                    + "node, run: holdfast guest import " + value("source") + " --add");
        }
        ImportAsGuest importing = new ImportAsGuest(Path.of(value("source")), wishes(), context.progress());
        context.say(importing.draft().guest() + ": " + importing.draft().summary());
        importing.draft().leftOut().forEach(each -> context.say("left out: " + each));
        importing.draft().notes().forEach(each -> context.say("note: " + each));
        return onlyChecks ? "Nothing was changed" : importing.add(context, TargetNode.find(context.data(), null));
    }

    private Wishes wishes() {
        List<String> bridges = Stream.of(value("bridge").split(","))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
        if (bridges.isEmpty() && !value("address").isEmpty()) {
            throw Failure.badInput("an address needs a bridge");
        }
        return new Wishes(
                value("guest"),
                null,
                Map.of(),
                bridges,
                Map.of(),
                value("address").isEmpty() ? null : value("address"),
                0,
                false);
    }

    private String edit(String guest) {
        GuestDeclaration.Result result =
                new GuestDeclaration(context).set(guest, List.of(value("key") + "=" + value("value")));
        result.answer().orFailed();
        return value("key") + " is changed"
                + (result.atNextStart().isEmpty() ? "" : ". It takes effect at the next start");
    }

    private String restore(String guest) {
        String backup = typed("older").or(() -> chosen("backup")).orElse(null);
        if (!writesToANode()) {
            throw Failure.failed(
                    "This console may not write to a node's folder, so it cannot restore. As root on a node, run:"
                            + " holdfast backup restore " + guest + " --as NAME"
                            + (backup == null ? "" : " --backup " + backup));
        }
        BackupFinder finder = new BackupFinder(context::data, null, null, context.progress());
        ClusterRestore restore = new ClusterRestore(context, finder, null, new Choice.Wish(backup, null), false);
        RestoreResult result = BackupFinder.attempt(
                () -> restore.beside(guest, value("as"), typed("address").orElse(null), List.of()));
        result.notes().forEach(note -> context.say("note: " + note));
        return result.sentence().lines().findFirst().orElseThrow() + "\nStart it on its page. It may run only on "
                + result.node() + " until you edit nodes.allowed.";
    }

    private boolean writesToANode() {
        try {
            return Files.isWritable(
                    TargetNode.find(context.data(), null).volumes().getParent());
        } catch (Failure noNodeHere) {
            return false;
        }
    }

    private BalancePolicy policy() {
        return new BalancePolicy(
                number("threshold"),
                number("above"),
                duration("after"),
                duration("rest"),
                number("limit"),
                value("cold").equals(Task.Field.ALSO_COLD));
    }

    private int number(String name) {
        String digits = value(name).replaceFirst("\\s*%$", "");
        if (!digits.matches("[0-9]{1,4}")) {
            throw Failure.badInput(name + " '" + value(name) + "' must be a whole number");
        }
        return Integer.parseInt(digits);
    }

    private Duration duration(String name) {
        return DurationText.parse(value(name).toLowerCase(Locale.ROOT))
                .orElseThrow(() -> Failure.badInput("the time '" + value(name) + "' " + DurationText.FORM));
    }

    private Optional<String> iso() {
        return typed("iso").or(() -> chosen("image"));
    }

    private Optional<String> chosen(String name) {
        return form.parameter(name).filter(choice -> !choice.equals(Task.Field.NONE));
    }

    private Optional<String> typed(String name) {
        return form.parameter(name).map(String::strip);
    }

    private String ask(OperatorCommand.Request request) {
        return said(context.operator().ask(request));
    }

    private static String said(Operator.Answer answer) {
        return answer.orFailed().text();
    }

    private String value(String name) {
        return form.parameter(name).orElse("").strip();
    }
}
