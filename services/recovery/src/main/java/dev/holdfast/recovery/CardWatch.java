package dev.holdfast.recovery;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.host.network.TapKeeper;
import dev.holdfast.qemu.command.MachineProgram;
import dev.holdfast.recovery.facts.NodeFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the network cards of one run of a virtual machine on their bridges, and reports what the log does not show yet. */
@NullMarked
final class CardWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CardWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(1);
    /** A program that takes the card off again and again must not fill the log. */
    private static final int CHECKS_BETWEEN_REPEATS = 60;

    private final List<Supplier<Finding>> cards;
    private final Supplier<Optional<String>> logged;
    private final Consumer<Finding> reports;
    private final Thread thread =
            Thread.ofPlatform().name("card-watch").daemon().unstarted(this::run);
    private Finding reported = Finding.NOTHING;
    private long checksSinceReport;

    /** @param detail empty if there is nothing to say */
    record Finding(boolean connected, String detail) {
        static final Finding NOTHING = new Finding(true, "");
        static final Finding UNSETTLED = new Finding(false, "");
        static final Finding CONNECTED = new Finding(true, "its network cards are on their bridges again");
    }

    /** @param logged why the log takes the run to be disconnected */
    CardWatch(List<Supplier<Finding>> cards, Supplier<Optional<String>> logged, Consumer<Finding> reports) {
        this.cards = cards;
        this.logged = logged;
        this.reports = reports;
    }

    static CardWatch begin(StartGuest start, NodeFacts node, Consumer<Finding> reports) {
        List<Supplier<Finding>> cards = new ArrayList<>();
        if (start.spec().machine() != null) {
            MachineProgram.taps(start.spec(), node.machineId(), null).forEach((card, tap) -> {
                TapKeeper keeper = new TapKeeper(tap);
                cards.add(() -> finding(card + 1, keeper));
            });
        }
        CardWatch watch = new CardWatch(
                cards,
                () -> node.known()
                        .apply(start.guest())
                        .map(guest -> guest.supervised().disconnected()),
                reports);
        if (!cards.isEmpty()) {
            watch.thread.start();
        }
        return watch;
    }

    private static Finding finding(int card, TapKeeper keeper) {
        return switch (keeper.check()) {
            case TapKeeper.State.Connected _ -> Finding.NOTHING;
            case TapKeeper.State.Changing _ -> Finding.UNSETTLED;
            case TapKeeper.State.PutBack _ ->
                new Finding(
                        true,
                        "its network card %d had left the bridge %s, and was put back"
                                .formatted(card, keeper.tap().bridge()));
            case TapKeeper.State.Disconnected(String reason) ->
                new Finding(false, "its network card %d is disconnected: %s".formatted(card, reason));
        };
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(EVERY);
                try {
                    check();
                } catch (RuntimeException failed) {
                    LOG.warn("Cannot check a network card: {}", failed.toString());
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    void check() {
        List<Finding> found = cards.stream().map(Supplier::get).toList();
        Finding news = news(found, logged.get());
        checksSinceReport++;
        // The log shows a repair a moment after it was reported.
        boolean isKnown = news.equals(reported)
                || (news.equals(Finding.CONNECTED) && reported.connected() && !reported.equals(Finding.NOTHING));
        if (!news.detail().isEmpty() && (!isKnown || checksSinceReport >= CHECKS_BETWEEN_REPEATS)) {
            reported = news;
            checksSinceReport = 0;
            reports.accept(news);
        }
    }

    /** A card that is disconnected counts before another that was put back. */
    private static Finding news(List<Finding> found, Optional<String> logged) {
        Optional<Finding> worst =
                found.stream().filter(each -> !each.detail().isEmpty()).min(Comparator.comparing(Finding::connected));
        if (worst.isPresent()) {
            return logged.equals(worst.map(Finding::detail)) ? Finding.NOTHING : worst.get();
        }
        return logged.isPresent() && !found.contains(Finding.UNSETTLED) ? Finding.CONNECTED : Finding.NOTHING;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
