package dev.holdfast.console.manage;

import dev.holdfast.console.http.Request;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.guest.GuestDeclaration;
import dev.holdfast.operations.guest.GuestSnapshots;
import dev.holdfast.operations.guest.MachineDrives;
import dev.holdfast.operations.guest.RollbackRequest;
import dev.holdfast.operations.imports.ImportAsGuest;
import dev.holdfast.operations.imports.NewMachine;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.imports.Wishes;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
            case DISC ->
                said(new MachineDrives(context, guest)
                        .insert(value("iso").isEmpty() ? MachineDisk.NO_DISC : value("iso")));
            case ADD_DISK ->
                said(new MachineDrives(context, guest).addDisk(value("file"), NewMachine.bytes("size", value("size"))));
            case POWER_BUTTON -> ask(new OperatorCommand.RequestAction(guest, GuestAction.POWER_BUTTON, null));
            case RESET -> ask(new OperatorCommand.RequestAction(guest, GuestAction.RESET, null));
            case EDIT -> edit(guest);
            case REMOVE -> said(context.operator().remove(guest, false));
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
                .install(context, value("iso"));
    }

    private String importMachine() {
        ImportAsGuest importing = new ImportAsGuest(Path.of(value("source")), wishes(), context.progress());
        context.say(importing.draft().guest() + ": " + importing.draft().summary());
        importing.draft().leftOut().forEach(each -> context.say("left out: " + each));
        importing.draft().notes().forEach(each -> context.say("note: " + each));
        return value("mode").equals("Only check")
                ? "Nothing was changed"
                : importing.add(context, TargetNode.find(context.data(), null));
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
