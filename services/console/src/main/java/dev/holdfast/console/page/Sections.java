package dev.holdfast.console.page;

import dev.holdfast.console.history.Moment;
import dev.holdfast.console.history.Past;
import dev.holdfast.console.history.Timeline;
import dev.holdfast.console.http.Templates;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.backup.BackupLines;
import dev.holdfast.view.backup.TargetRoom;
import dev.holdfast.view.overview.CopyLine;
import dev.holdfast.view.read.Occurrence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Renders the parts of one page. A page always has the same parts, so that a stream can fill any of them. */
final class Sections {

    private static final int ROWS = 50;
    private static final int NEEDS = 12;
    private static final int NEWEST_EVENTS = 12;

    private final Address address;
    private final Situation situation;
    private final Buttons buttons;
    private final Past past;
    private final Selection selection;

    Sections(Address address, Buttons buttons, Past past) {
        this.address = address;
        this.situation = buttons.situation();
        this.buttons = buttons;
        this.past = past;
        this.selection = new Selection(address, situation);
    }

    /** @param moment null for now */
    Screen screen(Moment moment) {
        List<Part> parts = new ArrayList<>(
                switch (address.path()) {
                    case "/" ->
                        List.of(
                                needs(),
                                guests(),
                                nodes(),
                                work(),
                                targets(),
                                alerts(),
                                events(NEWEST_EVENTS),
                                outages());
                    case "/guest" ->
                        List.of(
                                guest(),
                                needs(),
                                manage(),
                                specification(),
                                copies(),
                                backups(),
                                events(NEWEST_EVENTS),
                                outages());
                    case "/node" -> List.of(node(), needs(), capacity(), guests(), events(NEWEST_EVENTS));
                    case "/guests" -> List.of(guests());
                    case "/isos" -> List.of(part("iso-list", "isoList", "rows", IsoRow.all(buttons)));
                    case "/copies" -> List.of(copies());
                    default -> List.of(events(ROWS));
                });
        if (address.path().equals("/") || address.name() != null) {
            Timeline timeline = past.timeline(address.scope());
            parts.add(part("timeline-lanes", "lanes", "timeline", timeline));
            parts.add(part("timeline-slider", "slider", "timeline", timeline, "moment", moment));
        }
        parts.add(part("verdict", "verdict", "verdict", Verdict.of(situation)).withAgesInText());
        return new Screen(situation.at(), parts, situation.logAge());
    }

    private Part needs() {
        List<OpenProblem> needs = selection.needs();
        Map<String, Integer> seen = new HashMap<>();
        List<NeedCard> cards = new ArrayList<>();
        for (OpenProblem need : needs.subList(0, Math.min(NEEDS, needs.size()))) {
            String id =
                    "need-" + NeedCard.area(need.first()) + "-" + need.first().subject();
            int count = seen.merge(id, 1, Integer::sum);
            cards.add(NeedCard.of(count == 1 ? id : id + "_" + count, need, situation, buttons));
        }
        return part("needs", "needs", "cards", cards, "total", needs.size()).withAgesInText();
    }

    private Part guests() {
        List<GuestState> guests = selection.guests();
        Paging paging = new Paging(guests.size(), ROWS, address.page());
        return list(
                "guest-list",
                "guestList",
                paging,
                paging.of(guests)
                        .map(guest ->
                                part("row-guest-" + guest.name(), "guestRow", "row", GuestRow.of(guest, situation))));
    }

    private Part nodes() {
        List<NodeState> nodes = situation.overview().nodes();
        return list(
                "node-list",
                "nodeList",
                null,
                nodes.stream()
                        .map(node -> part("row-node-" + node.name(), "nodeRow", "row", NodeRow.of(node, situation))));
    }

    private Part copies() {
        List<CopyLine> lines = CopyRow.lines(selection.guests(), situation);
        Paging paging = new Paging(lines.size(), ROWS, address.page());
        return list(
                "copy-list",
                "copyList",
                paging,
                paging.of(lines)
                        .map(line -> CopyRow.of(line, situation))
                        .map(row -> part(row.id(), "copyRow", "row", row)));
    }

    private Part events(int most) {
        List<Occurrence> events = selection.events();
        Paging paging = new Paging(events.size(), most, address.page());
        return part(
                "event-list",
                "eventList",
                "paging",
                paging,
                "rows",
                paging.of(events).map(event -> EventRow.of(event, situation)).toList());
    }

    private Part outages() {
        return part("outages", "outages", "outages", past.outages(address.scope()));
    }

    private Part targets() {
        BackupLines backups = situation.backups();
        return part("targets", "targets", "summary", backups.summary(), "rooms", TargetRoom.of(backups.guests()))
                .withAgesInText();
    }

    private Part backups() {
        return situation
                .backups()
                .of(address.name())
                .map(backups -> part(
                                "backups",
                                "backups",
                                "panel",
                                BackupPanel.of(backups, situation),
                                "buttons",
                                buttons.forBackups(address.name()))
                        .withAgesInText())
                .orElseGet(() -> part("backups", "noBackups"));
    }

    private Part alerts() {
        return part("alerts", "alerts", "status", AlertStatus.of(situation), "buttons", buttons.forAlerts());
    }

    private Part guest() {
        GuestState guest = situation.state().guests().get(address.name());
        return guest == null
                ? part("subject", "missing")
                : part(
                                "subject",
                                "guestFacts",
                                "row",
                                GuestRow.of(guest, situation),
                                "facts",
                                Fact.of(guest, situation),
                                "claims",
                                situation.claims(Set.of(Subject.guest(guest.name()))),
                                "buttons",
                                buttons.forGuest(guest.name()))
                        .withAgesInText();
    }

    private Part manage() {
        GuestState guest = situation.state().guests().get(address.name());
        return guest == null
                ? part("manage", "manage", "facts", List.of(), "views", List.of(), "tasks", List.of())
                : part(
                        "manage",
                        "manage",
                        "facts",
                        Fact.ofHardwareAndSnapshots(guest),
                        "views",
                        buttons.views(guest),
                        "tasks",
                        buttons.tasks(guest));
    }

    private Part specification() {
        GuestState guest = situation.state().guests().get(address.name());
        return part("specification", "specification", "facts", guest == null ? List.of() : Fact.of(guest.spec()));
    }

    private Part node() {
        return situation.overview().nodes().stream()
                .filter(node -> node.name().equals(address.name()))
                .findFirst()
                .map(node -> part(
                        "subject",
                        "nodeFacts",
                        "row",
                        NodeRow.of(node, situation),
                        "facts",
                        Fact.of(node),
                        "claims",
                        situation.claims(Set.of(Subject.node(node.name()))),
                        "buttons",
                        buttons.forNode(node.name())))
                .orElseGet(() -> part("subject", "missing"));
    }

    private Part capacity() {
        return part(
                "capacity",
                "capacity",
                "capacity",
                situation.overview().nodes().stream()
                        .filter(node -> node.name().equals(address.name()))
                        .findFirst()
                        .map(node -> Capacity.of(node, situation))
                        .orElse(null));
    }

    private Part work() {
        return part("work", "work", "facts", WorkPanel.facts(situation), "buttons", buttons.forPlannedWork());
    }

    private Part list(String id, String template, Paging paging, Stream<Part> rows) {
        List<Part> all = rows.toList();
        return new Part(id, render(id, template, "rows", all, "paging", paging), all);
    }

    private Part part(String id, String template, Object... namesAndValues) {
        return new Part(id, render(id, template, namesAndValues));
    }

    /** Every template may also ask for id, address and situation. */
    private String render(String id, String template, Object... namesAndValues) {
        Map<String, Object> parameters = new HashMap<>(Map.of("id", id, "address", address, "situation", situation));
        for (int i = 0; i < namesAndValues.length; i += 2) {
            parameters.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return Templates.render("page/" + template + ".jte", parameters);
    }
}
