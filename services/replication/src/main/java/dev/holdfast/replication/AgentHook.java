package dev.holdfast.replication;

import dev.holdfast.core.guest.FreezeHook;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.qemu.monitor.GuestAgent;
import dev.holdfast.qemu.monitor.MachineSockets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Has the agent in a virtual machine write and hold its file systems around a snapshot, so that they need no repair when the
 * copy is booted. Without the agent the snapshot is taken all the same, as after a loss of power.
 */
final class AgentHook implements HookedPause.Commands {

    private static final String AGENT = "qemu-guest-agent";

    /** The agent of Windows waits up to a minute for its applications, and answers nothing meanwhile. */
    private static final Duration BUSY_FOR = Duration.ofMinutes(1);

    /** A machine has no mirror until so many are taken. Meanwhile it boots, and they wait only briefly for its agent. */
    private static final int FIRST_SNAPSHOTS = 2;

    private static final Duration WHILE_BOOTING = Duration.ofSeconds(1);

    private final GuestAgent agent;
    private final LateThaw lateThaw;
    private final PauseLog pauses;
    private boolean frozen;
    private long briefWaits;
    /** Of the last freeze that the agent was told; null before the first. */
    private volatile PauseLog.Entry entry;

    /** @param awaitsMirror whether the machine boots, and is to get a mirror */
    AgentHook(Path runFolder, String guest, PauseLog pauses, boolean awaitsMirror) {
        this.briefWaits = awaitsMirror ? FIRST_SNAPSHOTS : 0;
        this.agent = new GuestAgent(MachineSockets.of(runFolder, guest));
        this.lateThaw = new LateThaw(agent, () -> endPause(Duration.ZERO));
        this.pauses = pauses;
    }

    /** Tells {@link HookedPause} that there is something to be done before and after; nothing is executed. */
    static FreezeHook hook(ReplicationPolicy policy) {
        Duration timeout = policy.hook() != null
                ? policy.hook().timeout()
                : Objects.requireNonNullElse(policy.hookTimeout(), FreezeHook.DEFAULT_TIMEOUT);
        return FreezeHook.builder()
                .set(FreezeHook::freeze, List.of(AGENT))
                .set(FreezeHook::thaw, List.of(AGENT))
                .set(FreezeHook::timeout, timeout)
                .build();
    }

    /** An earlier service may have been killed between freeze and thaw. Returns at once. */
    void takeUp() {
        lateThaw.begin();
    }

    void letGo() {
        lateThaw.cancel();
    }

    @Override
    public Optional<String> run(String name, List<String> command, Duration timeout) {
        try {
            if (name.equals("freeze")) {
                // It would thaw in the middle of this snapshot.
                lateThaw.cancel();
                if (entry == null && briefWaits-- > 0) {
                    agent.freeze(timeout, WHILE_BOOTING, this::beginPause);
                } else {
                    agent.freeze(timeout, this::beginPause);
                }
                frozen = true;
            } else if (frozen) {
                frozen = false;
                agent.thaw(timeout);
                endPause(Duration.ZERO);
            }
            return Optional.empty();
        } catch (IOException failed) {
            endPause(BUSY_FOR);
            lateThaw.begin();
            return Optional.of("the file systems of the machine could not be "
                    + (name.equals("freeze") ? "frozen" : "thawed") + ": " + failed.getMessage());
        }
    }

    /** Only when the agent has answered: the silence of a machine that hangs is not of our making. */
    private void beginPause() {
        endPause(Duration.ZERO);
        entry = pauses.begin();
    }

    private void endPause(Duration within) {
        if (entry != null) {
            entry.endWithin(within);
        }
    }
}
