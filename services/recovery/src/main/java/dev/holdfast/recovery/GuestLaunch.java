package dev.holdfast.recovery;

import dev.holdfast.core.agent.GuestDuty;
import dev.holdfast.core.agent.GuestRunner;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.StartOrder;
import dev.holdfast.host.file.FolderNote;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.recovery.facts.GuestVolumes.Problem;
import dev.holdfast.recovery.facts.NodeFacts;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prepares a guest's volume, checks it, and asks the guard to start the guest. It reports each start that does not happen. */
@NullMarked
final class GuestLaunch {

    private static final Logger LOG = LoggerFactory.getLogger(GuestLaunch.class);

    /** The node's copy of the state is behind only right after the node's start. */
    private static final Duration STATE_TIMEOUT = Duration.ofSeconds(10);

    private final NodeFacts node;
    private final ProcessTable guard;
    private final GuestDuty duty;
    private final GuestRunner runner;
    private final Consumer<GuestReport> reports;
    private final VolumeAge age;

    GuestLaunch(NodeFacts node, ProcessTable guard, GuestDuty duty, GuestRunner runner, Consumer<GuestReport> reports) {
        this.node = node;
        this.guard = guard;
        this.duty = duty;
        this.runner = runner;
        this.reports = reports;
        this.age = new VolumeAge(node, STATE_TIMEOUT);
    }

    /** Returns the guest's main process, or nothing if the guard did not confirm a start. The minimum epoch is already persisted. */
    Optional<ProcessIdentity> start(StartGuest order) {
        try {
            Optional<GuestReport> refusal = prepare(order);
            refusal.ifPresent(reports);
            return refusal.isPresent() ? Optional.empty() : launch(order);
        } catch (IOException failed) {
            unprepared(order, failed);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    /** Returns the report of a refusal, or nothing if the volume and the address can be used. */
    private Optional<GuestReport> prepare(StartGuest order) throws IOException, InterruptedException {
        if (!order.spec().volume().isMetBy(node.volumes().kept())) {
            return Optional.of(unready(
                    order,
                    false,
                    "its volume is to be " + order.spec().volume() + ", and this node keeps volumes as "
                            + node.volumes().kept()));
        }
        String volume = order.spec().storageName();
        if (order.replacement() != null && order.replacement().snapshot() != null) {
            node.volumes().rollBack(order);
        } else if (!order.newVolume()) {
            node.volumes().replace(order.spec(), order.replacement());
        }
        boolean wasCopied = isCopied(order);
        Optional<Problem> problem = order.newVolume() ? node.volumes().create(volume) : check(order);
        if (problem.isPresent()) {
            return Optional.of(refusal(order, problem.get()));
        }
        if (order.newVolume()) {
            // Any snapshots here belong to an earlier guest of that name.
            node.volumes().acceptIfEmpty(volume, order.epoch() - 1);
        }
        Optional<String> older = age.refusal(order);
        // That call waits for the guest's state, so a node that has just started may learn of the replicas only now.
        Optional<Problem> late = !order.newVolume() && !wasCopied && isCopied(order) ? check(order) : Optional.empty();
        if (late.isPresent()) {
            return Optional.of(refusal(order, late.get()));
        }
        if (older.isPresent()) {
            return Optional.of(duty.notStarted(order, true, older.get()));
        }
        Optional<String> taken = order.incoming() == null ? AddressCheck.refusal(order.spec(), node) : Optional.empty();
        return taken.map(reason -> duty.notStarted(order, false, reason));
    }

    private Optional<ProcessIdentity> launch(StartGuest order) throws IOException, InterruptedException {
        StartOrder start;
        try {
            start = GuestProgram.of(order, node);
        } catch (InvalidGuestSpec invalid) {
            reports.accept(unready(order, false, String.valueOf(invalid.getMessage())));
            return Optional.empty();
        } catch (Lack lack) {
            reports.accept(unready(order, true, "nothing was started: " + lack.getMessage()));
            return Optional.empty();
        }
        if (order.spec().machine() != null) {
            node.volumes().machineStarts(order.spec().storageName());
        }
        new FolderNote(node.run(), order.guest(), order.epoch())
                .write(node.volumes().live(order.spec().storageName()));
        switch (guard.start(start)) {
            case Answer.Given<ProcessIdentity> given -> {
                return Optional.of(given.value());
            }
            case Answer.Refused<ProcessIdentity> refused
            when refused.reason() == Refusal.INVALID -> reports.accept(unready(order, false, refused.detail()));
            case Answer.Refused<ProcessIdentity> refused ->
                runner.startRefused(order, refused.reason(), refused.detail());
        }
        return Optional.empty();
    }

    private Optional<Problem> check(StartGuest order) throws IOException {
        // A restore or a rollback is meant to differ from the replicas.
        return node.volumes().check(order.spec(), isCopied(order) && order.replacement() == null);
    }

    private boolean isCopied(StartGuest order) {
        return node.known()
                .apply(order.guest())
                .filter(known -> !known.replicas().isEmpty())
                .isPresent();
    }

    private GuestReport refusal(StartGuest order, Problem problem) {
        return switch (problem.kind()) {
            case REFUSED -> duty.notStarted(order, true, problem.reason());
            case DAMAGED -> duty.damaged(order, problem.reason());
            case NOTHING_THERE -> duty.noVolume(order, problem.reason());
        };
    }

    /** This node lacks something that another node may have. */
    private GuestReport unready(StartGuest order, boolean refused, String reason) {
        return ((GuestReport.StartFailed) duty.notStarted(order, refused, reason)).asUnready();
    }

    /** A failed disk can make any step of a start fail, also one before the check of the volume. */
    private void unprepared(StartGuest order, IOException failure) {
        Optional<Problem> damage = Optional.empty();
        try {
            damage =
                    order.newVolume() ? damage : check(order).filter(problem -> problem.kind() == Problem.Kind.DAMAGED);
        } catch (IOException unknown) {
            LOG.warn("Cannot check the volume of guest {}: {}", order.guest(), unknown.getMessage());
        }
        damage.ifPresentOrElse(
                found -> reports.accept(refusal(order, found)), () -> runner.unprepared(order, failure.getMessage()));
    }
}
