package dev.holdfast.console.page;

import dev.holdfast.console.act.Acts;
import dev.holdfast.console.act.Button;
import dev.holdfast.console.http.Visitor;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.manage.Task;
import dev.holdfast.console.manage.ViewKind;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.iso.KnownIso;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The buttons for one visitor: none on old data and none in the past. */
record Buttons(Acts acts, Situation situation, Visitor visitor) {

    List<Button> forFinding(Finding finding) {
        return offered(reading -> acts.forFinding(reading, visitor, finding));
    }

    List<Button> forGuest(String guest) {
        return offered(reading -> acts.forGuest(reading, visitor, guest));
    }

    List<Button> views(GuestState guest) {
        return offered(_ -> ViewKind.buttons(guest, visitor));
    }

    List<Button> tasks(GuestState guest) {
        return offered(_ -> Task.buttons(guest, visitor));
    }

    List<Button> forBackups(String guest) {
        return offered(reading -> Stream.concat(
                        acts.forBackups(reading, visitor, guest).stream(),
                        Task.ofBackups(situation.state().guests().get(guest), visitor).stream())
                .toList());
    }

    List<Button> forIso(KnownIso iso) {
        return offered(_ -> Task.of(iso, situation.state(), visitor));
    }

    List<Button> forPlannedWork() {
        return offered(_ -> Task.of(situation.state().plans(), visitor));
    }

    List<Button> forNode(String node) {
        return offered(reading -> acts.forNode(reading, visitor, node));
    }

    List<Button> forAlerts() {
        return offered(reading -> acts.forAlerts(reading, visitor));
    }

    private List<Button> offered(Function<Reading, List<Button>> offer) {
        return situation.isOld() || situation.isPast() ? List.of() : offer.apply(situation.reading());
    }
}
