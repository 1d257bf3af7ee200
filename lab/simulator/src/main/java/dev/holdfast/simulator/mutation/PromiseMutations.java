package dev.holdfast.simulator.mutation;

import dev.holdfast.core.builder.RecordBuilder;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GivenPromises;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.ServicesState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.UnaryOperator;

/** Promises between guards and the resume of an incarnation, each broken in one way (rules V2 to V7). */
final class PromiseMutations {
    private PromiseMutations() {}

    static Parts tooShort() {
        return new Parts() {
            @Override
            public boolean answer(GivenPromises given, String node, Ask ask, boolean isArmed, Duration now) {
                Ask shorter = RecordBuilder.from(ask)
                        .set(Ask::duration, ask.span().minusSeconds(1))
                        .build();
                return super.answer(given, node, shorter, isArmed, now);
            }
        };
    }

    static Parts fromArrival() {
        return new Parts() {
            @Override
            public Ask counted(Ask answered, Duration now) {
                return RecordBuilder.from(answered).set(Ask::sentAt, now).build();
            }
        };
    }

    /** A guard that has promised that node before does so again at once, though it has released it since. */
    static Parts releaseNotLatched() {
        return new Parts() {
            private final Map<GivenPromises, Set<String>> promised = new WeakHashMap<>();

            @Override
            public boolean answer(GivenPromises given, String node, Ask ask, boolean isArmed, Duration now) {
                Set<String> before = promised.computeIfAbsent(given, _ -> new HashSet<>());
                if (super.answer(given, node, ask, isArmed, now)) {
                    before.add(node);
                }
                return isArmed && before.contains(node);
            }
        };
    }

    static Parts beforeArming() {
        return new Parts() {
            @Override
            public boolean answer(GivenPromises given, String node, Ask ask, boolean isArmed, Duration now) {
                return super.answer(given, node, ask, true, now) || !isArmed;
            }
        };
    }

    static Parts forEver() {
        return new Parts() {
            @Override
            public boolean endsPromises() {
                return false;
            }
        };
    }

    static Parts endsWithServices() {
        return new Parts() {
            @Override
            public boolean outlivesServices() {
                return false;
            }
        };
    }

    static Parts guestsInherited() {
        return new Parts() {
            @Override
            public boolean resumes() {
                return false;
            }
        };
    }

    static Parts ignored() {
        return reading(
                heard -> new HeardGuard(false, heard.unheard(), heard.services(), heard.incarnation(), heard.clock()));
    }

    static Parts cutWhileHeard() {
        return reading(heard -> new HeardGuard(
                heard.promised(), Duration.ofHours(1), heard.services(), heard.incarnation(), heard.clock()));
    }

    static Parts restartNotAwaited() {
        return reading(heard -> new HeardGuard(
                heard.promised(), heard.unheard(), ServicesState.RUNNING, heard.incarnation(), heard.clock()));
    }

    static Parts lossHidden() {
        return reading(heard -> new HeardGuard(heard.promised(), heard.unheard(), heard.services(), null, null));
    }

    /** The decision maker misreads what each guard says of the others. */
    private static Parts reading(UnaryOperator<HeardGuard> misread) {
        return DecisionMutations.reading((_, beat, _) -> {
            GuardReport report = beat.guard();
            if (report == null) {
                return beat;
            }
            Map<String, HeardGuard> heard = new HashMap<>(report.heard());
            heard.replaceAll((_, each) -> misread.apply(each));
            return beat.with(new GuardReport(heard, report.covered(), report.paths(), report.contact()));
        });
    }
}
