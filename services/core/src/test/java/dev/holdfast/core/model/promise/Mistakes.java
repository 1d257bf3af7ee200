package dev.holdfast.core.model.promise;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.Promise;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Simpler designs that fail, and the rules without one clause each. */
final class Mistakes {
    private Mistakes() {}

    static Rules runsWhilePeersAnswer() {
        return new Rules() {
            @Override
            boolean saysYes(Witness witness) {
                return true;
            }

            @Override
            boolean names(Witness witness) {
                return false;
            }
        };
    }

    /** A witness says yes while its own heartbeat is stuck. */
    static Rules runsWhileTheLogIsDownForPeers() {
        return new Rules() {
            @Override
            boolean saysYes(Witness witness) {
                return !witness.beats().flying().isEmpty();
            }

            @Override
            boolean names(Witness witness) {
                return false;
            }
        };
    }

    /** Leases are three times as long, and no promise counts. */
    static Rules longerLeases() {
        return new Rules() {
            @Override
            Timing timing(Timing configured) {
                return configured.withLease(configured.lease().multipliedBy(3));
            }

            @Override
            int needed(int otherVoters) {
                return otherVoters + 1;
            }
        };
    }

    /** A witness says yes although its newest heartbeat on the log releases x. */
    static Rules withoutLatch() {
        return new Rules() {
            @Override
            boolean saysYes(Witness witness) {
                return true;
            }
        };
    }

    static Rules newGuardPromisesAtOnce() {
        return new Rules() {
            @Override
            boolean mayPromise(boolean armed) {
                return true;
            }

            @Override
            Promise ofNewGuard() {
                return new Promise(Duration.ZERO, 1, true);
            }
        };
    }

    /** With x itself they are a majority of the voters. */
    static Rules majorityOfPromises() {
        return new Rules() {
            @Override
            int needed(int otherVoters) {
                return otherVoters / 2;
            }
        };
    }

    static Rules allMustPromise() {
        return new Rules() {
            @Override
            int needed(int otherVoters) {
                return otherVoters;
            }
        };
    }

    static Rules countedFromArrival() {
        return new Rules() {
            @Override
            Asked counted(Asked answered) {
                return new Asked(Duration.ZERO, answered.span(), answered.duration());
            }
        };
    }

    /** The first witness is the one that would start the guest. */
    static Rules onlyTheStarterWaits() {
        return new Rules() {
            @Override
            boolean names(Witness witness) {
                return witness.kind() == 0 && super.names(witness);
            }
        };
    }

    static Rules promisesForEver() {
        return new Rules() {
            @Override
            boolean isRefused(NodeState node) {
                return false;
            }
        };
    }

    static Rules newIncarnationInheritsGuests() {
        return new Rules() {
            @Override
            int incarnationOfNewProcess() {
                return 2;
            }
        };
    }

    static Rules confirmedBySending() {
        return new Rules() {
            @Override
            Promise beforeHeartbeat(Witness witness, long seq, long ackedSeq) {
                return super.beforeHeartbeat(witness, seq, seq - 1);
            }
        };
    }

    /** The guard keeps the highest number that the log acknowledged to an earlier incarnation. */
    static Rules oldAcknowledgementCounts() {
        return new Rules() {
            @Override
            Promise beforeHeartbeat(Witness witness, long seq, long ackedSeq) {
                return super.beforeHeartbeat(witness, seq, witness.incarnation() > 1 ? Long.MAX_VALUE : ackedSeq);
            }
        };
    }

    static Rules confirmedAfterRelease() {
        return new Rules() {
            @Override
            Promise beforeHeartbeat(Witness witness, long seq, long ackedSeq) {
                Promise next = super.beforeHeartbeat(witness, seq, ackedSeq);
                return new Promise(
                        next.until(),
                        next.namedSince(),
                        next.confirmed() || witness.promise().confirmed());
            }
        };
    }

    static Rules promisesUnarmed() {
        return new Rules() {
            @Override
            boolean mayPromise(boolean armed) {
                return true;
            }
        };
    }

    static Rules confirmedInNewIncarnation() {
        return new Rules() {
            @Override
            Promise inNewIncarnation(Promise promise) {
                return promise;
            }
        };
    }

    static Rules promisesUnarmedAndConfirmedInNewIncarnation() {
        return new Rules() {
            @Override
            boolean mayPromise(boolean armed) {
                return true;
            }

            @Override
            Promise inNewIncarnation(Promise promise) {
                return promise;
            }
        };
    }

    static Rules basesOutliveTheGuard() {
        return new Rules() {
            @Override
            Duration waitedInNewIncarnation(Duration waited) {
                return waited;
            }
        };
    }

    static Rules refusedHeartbeatPromisesNothing() {
        return new Rules() {
            @Override
            ClusterState decide(ClusterState state, Heartbeat beat) {
                boolean refused = beat.settingsVersion() < Reader.FIRST_VERSION;
                return super.decide(state, refused ? beat.with(null) : beat);
            }
        };
    }

    static Rules refusedSuccessorForgotten() {
        return new Rules() {
            @Override
            ClusterState decide(ClusterState state, Heartbeat beat) {
                return super.decide(state.withNode(state.node(beat.node()).withRefusedAt(-1)), beat);
            }
        };
    }

    static Rules overtakenHeartbeatReleases() {
        return new Rules() {
            @Override
            ClusterState decide(ClusterState state, Heartbeat beat) {
                ClusterState next = super.decide(state, beat);
                return next.withNode(next.node(beat.node()).withGuard(beat.guard()));
            }
        };
    }

    static Rules expiryNotFinal() {
        return new Rules() {
            @Override
            boolean isExpiryFinal() {
                return false;
            }
        };
    }

    static Rules nonVoterNeedsNoMore() {
        return new Rules() {
            @Override
            int needed(int otherVoters) {
                return super.needed(otherVoters - 1);
            }
        };
    }

    static Rules longerLeaseKept() {
        return new Rules() {
            @Override
            GuardLease beforeHeartbeat(GuardLease lease, HeartbeatNotice notice) {
                GuardLease next = super.beforeHeartbeat(lease, notice);
                return Holder.leaseWith(next, lease.logEnd(), next.times());
            }
        };
    }

    static Rules longerTimesAtOnce() {
        return new Rules() {
            @Override
            GuardLease beforeHeartbeat(GuardLease lease, HeartbeatNotice notice) {
                GuardLease next = super.beforeHeartbeat(lease, notice);
                return Holder.leaseWith(next, next.logEnd(), notice.times());
            }
        };
    }

    static Rules shorterTimesWaitForTheLog() {
        return new Rules() {
            @Override
            GuardLease beforeHeartbeat(GuardLease lease, HeartbeatNotice notice) {
                GuardLease next = super.beforeHeartbeat(lease, notice);
                return Holder.leaseWith(
                        next, next.logEnd(), notice.ackedSeq() >= next.namedSince() ? next.times() : lease.times());
            }
        };
    }

    static Rules longerPromiseKept() {
        return new Rules() {
            @Override
            Optional<Duration> deadline(GuardLease lease, int needed, boolean hasDevice) {
                PromiseTimes longest = times(Setting.LONG);
                return super.deadline(Holder.leaseWith(lease, lease.logEnd(), longest), needed, hasDevice);
            }
        };
    }

    static Rules feedingOfAnyLengthCounts() {
        return new Rules() {
            @Override
            GuardLease fed(GuardLease lease, Holder.Feeding feeding) {
                GuardLease next = super.fed(lease, feeding);
                return lease.lengthChanged() ? next : Holder.leaseWith(next, feeding.left(), next.times());
            }
        };
    }

    static Rules firstFeedingAfterAChangeCounts() {
        return new Rules() {
            @Override
            GuardLease fed(GuardLease lease, Holder.Feeding feeding) {
                return super.fed(super.fed(lease, feeding), feeding);
            }
        };
    }

    static Rules deviceFedToTheEnd() {
        return new Rules() {
            @Override
            Optional<Duration> deadline(GuardLease lease, int needed, boolean hasDevice) {
                return Optional.of(Collections.min(List.of(lease.end(needed), lease.wd())));
            }
        };
    }

    static Rules armedByAnOutdatedFeeding() {
        return new Rules() {
            @Override
            boolean mayArm(GuardLease lease, Holder.Feeding feeding) {
                return true;
            }
        };
    }

    static Rules farDeadlineWhileDisarmed() {
        return new Rules() {
            @Override
            Optional<Duration> deadline(GuardLease lease, int needed, boolean hasDevice) {
                return Optional.of(
                        Collections.min(List.of(lease.end(needed), lease.times().span())));
            }
        };
    }

    static Rules withoutMargin() {
        return withDuration((timing, times) -> times.duration().minus(timing.margin()));
    }

    static Rules withoutWatchdogTerm() {
        return withDuration((timing, times) -> times.duration().minus(timing.wd()));
    }

    static Rules withoutDrift() {
        return withDuration((timing, times) -> times.span().plus(timing.margin()));
    }

    static Rules promiseAsLongAsT() {
        return withDuration((timing, _) -> TimingRule.witnessed(timing));
    }

    private static Rules withDuration(BiFunction<Timing, PromiseTimes, Duration> duration) {
        return new Rules() {
            @Override
            PromiseTimes times(Timing timing) {
                PromiseTimes times = super.times(timing);
                return new PromiseTimes(times.span(), duration.apply(timing, times), times.interval(), times.wd());
            }
        };
    }
}
