package dev.holdfast.guard.server;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.Reply;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What the services of a node know of each other: heartbeat says which incarnation is present, recovery which guests may
 * run under it, before any of them does. The guard keeps it because it is the one thing that all of them are connected
 * to, and it decides nothing by it.
 */
final class Presence {

    /** Role of the service that stops guests when the node stops. */
    private static final String ENDS_GUESTS = "recovery";

    private final Consumer<Reply.News> news;
    private PresentIncarnation present;
    private Map<String, Long> running = Map.of();
    /** Of starts that were refused, perhaps because their floor could not be written. */
    private final Map<String, Long> floors = new HashMap<>();
    /** Who waits for the end of all guests; null while nobody has asked for it. */
    private Asker ending;

    Presence(Consumer<Reply.News> news) {
        this.news = news;
    }

    PresentIncarnation present() {
        return present;
    }

    Map<String, Long> running() {
        return running;
    }

    void begin(PresentIncarnation next) {
        change(next);
    }

    /** The present incarnation is over, if there is one. */
    void end() {
        if (present != null) {
            change(null);
        }
    }

    void closed(Connection peer) {
        if (ending != null && ENDS_GUESTS.equals(peer.role())) {
            ending.refuse(Refusal.CONNECTION_LOST, "recovery ended before the guests did");
        }
    }

    private void change(PresentIncarnation next) {
        present = next;
        running = Map.of();
        floors.clear();
        ending = null;
        news.accept(new Reply.PresentChanged(next));
    }

    void mayRun(Incarnation incarnation, Map<String, Long> guests, Asker asker) {
        if (present == null || !present.incarnation().equals(incarnation)) {
            asker.refuse(Refusal.OTHER_INCARNATION, "incarnation " + incarnation + " is not the current one");
            return;
        }
        running = guests;
        asker.answer(new Reply.Done());
    }

    long keepFloor(String guest, long epoch) {
        return epoch > 0 ? floors.merge(guest, epoch, Math::max) : floors.getOrDefault(guest, 0L);
    }

    /** @param none whether there is no guest, so that nobody has to be waited for */
    void endGuests(Incarnation incarnation, String why, boolean none, Asker asker) {
        if (present == null || !present.incarnation().equals(incarnation)) {
            asker.refuse(Refusal.OTHER_INCARNATION, "incarnation " + incarnation + " is not the current one");
            return;
        }
        ending = asker;
        if (none && running.isEmpty()) {
            asker.answer(new Reply.Done());
        } else {
            news.accept(new Reply.GuestsToEnd(incarnation, why));
        }
    }

    void guestsEnded(Incarnation incarnation) {
        if (ending != null && present.incarnation().equals(incarnation)) {
            ending.answer(new Reply.Done());
        }
    }
}
