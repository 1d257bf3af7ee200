package dev.holdfast.console.page;

import dev.holdfast.console.history.News;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.overview.EventFilter;
import dev.holdfast.view.overview.GuestPlace;
import dev.holdfast.view.overview.PlainEvents;
import dev.holdfast.view.read.Occurrence;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which guests, events and troubles a page lists, and in which order. */
record Selection(Address address, Situation situation) {

    /** What needs a person comes first. */
    List<GuestState> guests() {
        return situation.overview().guests().stream()
                .filter(this::belongs)
                .filter(this::isShown)
                .sorted(Comparator.comparingInt(this::rank))
                .toList();
    }

    private boolean belongs(GuestState guest) {
        String node = GuestPlace.of(guest).node();
        return switch (address.path()) {
            case "/guest" -> guest.name().equals(address.name());
            case "/node" -> address.name().equals(node);
            // A node's name is often one letter, which most names of guests hold too.
            default -> searchedNode().map(name -> name.equals(node)).orElseGet(() -> address.finds(guest.name()));
        };
    }

    private Optional<String> searchedNode() {
        return address.search().isEmpty() || situation.state().guests().containsKey(address.search())
                ? Optional.empty()
                : situation.overview().nodes().stream()
                        .map(NodeState::name)
                        .filter(address.search()::equalsIgnoreCase)
                        .findFirst();
    }

    private boolean isShown(GuestState guest) {
        return switch (address.show()) {
            case ALL -> true;
            case TROUBLE -> !situation.findings(guest.name()).isEmpty();
            case ANSWERING -> GuestRow.answers(situation.overview(), guest);
            case STOPPED -> guest.requested() == RequestedState.STOPPED || guest.requested() == RequestedState.DISABLED;
        };
    }

    private int rank(GuestState guest) {
        List<Finding> findings = situation.findings(guest.name());
        return findings.isEmpty() ? 2 : findings.getFirst().fails() ? 0 : 1;
    }

    /** Newest first. Routine decisions are only on the page of events. */
    List<Occurrence> events() {
        String search = address.search();
        String guest = address.path().equals("/guest")
                ? address.name()
                : situation.state().guests().containsKey(search) ? search : null;
        String node =
                address.path().equals("/node") ? address.name() : searchedNode().orElse(null);
        Predicate<Occurrence> wanted = new EventFilter(guest, node, Instant.MIN)
                .acrossRenames(
                        situation.state().storage().names(), situation.reading().events());
        if (guest == null && node == null && !search.isEmpty()) {
            // A search in the text as it is stored would tell a secret letter by letter.
            wanted = event -> Stream.of(Times.inSeconds(event.summary()), situation.masked(event.summary()))
                    .map(summary -> summary + "\n"
                            + Sentence.of(event.entity(), situation.masked(PlainEvents.summary(event)))
                                    .text())
                    .allMatch(address::finds);
        }
        return situation.reading().events().stream()
                .filter(event -> address.isList() || News.is(event))
                .filter(wanted)
                .toList();
    }

    /** The worst first. */
    List<OpenProblem> needs() {
        return address.name() == null
                ? situation.needs()
                : OpenProblem.of(situation.health().findings().stream()
                        .filter(finding -> finding.subject().equals(address.name()))
                        .filter(finding -> OpenProblem.isAboutGuest(finding)
                                == address.path().equals("/guest"))
                        .toList());
    }
}
