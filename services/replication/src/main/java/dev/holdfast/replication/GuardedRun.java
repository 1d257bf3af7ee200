package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.FreezeHook;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.PauseLog;
import dev.holdfast.guard.protocol.GuestView;
import dev.holdfast.host.file.FolderNote;
import dev.holdfast.host.process.ShortCommand;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.RunningDisks;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of a guest under the guard, with its owner's freeze and thaw commands around each pause if there are any. */
final class GuardedRun implements OwnedProcess {

    private static final Logger LOG = LoggerFactory.getLogger(GuardedRun.class);

    private final StartGuest start;
    private final GuardClient guard;
    private final Function<StartGuest, Placeholders> placeholders;
    private final PauseLog pauses;
    private final Optional<AgentHook> agent;

    /** @param placeholders what stands for what in a guest's commands on this node */
    GuardedRun(StartGuest start, GuardClient guard, Function<StartGuest, Placeholders> placeholders) {
        this.start = start;
        this.guard = guard;
        this.placeholders = placeholders;
        this.pauses = new PauseLog(guard.runFolder(), start.guest(), start.epoch());
        this.agent = Optional.ofNullable(start.spec().machine())
                .filter(machine -> machine.agent() && machine.freeze())
                .map(_ -> new AgentHook(
                        guard.runFolder(), start.guest(), pauses, start.incoming() == null && start.spec().replication().isSynchronous()));
    }

    @Override
    public void takeUp() {
        agent.ifPresent(AgentHook::takeUp);
        FreezeHook hook = start.spec().replication().hook();
        if (hook != null && !hook.thaw().isEmpty() && pauses.isOpen()) {
            // The process before this one ended between the guest's own commands.
            run("thaw", hook.thaw(), hook.timeout()).ifPresent(why -> LOG.warn("cannot thaw {}: {}", start.guest(), why));
        }
    }

    @Override
    public void letGo() {
        agent.ifPresent(AgentHook::letGo);
    }

    @Override
    public State state() {
        return switch (guard.list()) {
            case Answer.Given<List<GuestView>> given -> given.value().stream().anyMatch(this::isThisRun)
                    ? State.RUN
                    : State.DO_NOT_RUN;
            case Answer.Refused<List<GuestView>> refused -> State.UNKNOWN;
        };
    }

    private boolean isThisRun(GuestView view) {
        return view.guest().equals(start.guest()) && view.epoch() == start.epoch();
    }

    @Override
    public FolderNote folderNote() {
        return new FolderNote(guard.runFolder(), start.guest(), start.epoch());
    }

    @Override
    public Pause pause() {
        return hooked(new GuestPause(guard, start.guest(), pauses));
    }

    @Override
    public Pause withoutPause() {
        return hooked(Pause.NOT_RUNNING);
    }

    @Override
    public RunningDisks disks() throws IOException {
        MachineSpec machine = start.spec().machine();
        return machine == null ? null : new QemuDisks(machine, MachineSockets.of(guard.runFolder(), start.guest()), pauses);
    }

    @Override
    public Duration rest() {
        return pauses.rest();
    }

    private Pause hooked(Pause guest) {
        FreezeHook hook = start.spec().replication().hook();
        Pause pause = guest;
        if (agent.isPresent()) {
            pause = new HookedPause(pause, AgentHook.hook(start.spec().replication()), agent.get());
        }
        return hook == null ? pause : new HookedPause(pause, hook, new OwnCommands());
    }

    /** From the beginning of the freeze command to the end of the thaw command the guest may not answer. */
    private final class OwnCommands implements HookedPause.Commands {

        private PauseLog.Entry entry;

        @Override
        public Optional<String> run(String name, List<String> command, Duration timeout) {
            entry = entry == null ? pauses.begin() : entry;
            return GuardedRun.this.run(name, command, timeout);
        }

        @Override
        public void done() {
            if (entry != null) {
                entry.end();
                entry = null;
            }
        }
    }

    private Optional<String> run(String name, List<String> command, Duration timeout) {
        Placeholders values = placeholders.apply(start);
        GuestSpec spec = start.spec();
        try {
            Map<String, String> environment = new HashMap<>(spec.environmentWith(values));
            environment.put("HOLDFAST_GUEST", spec.name());
            environment.put("HOLDFAST_NODE", start.node());
            environment.put("HOLDFAST_EPOCH", Long.toString(start.epoch()));
            return ShortCommand.run(name, null, values.command(name, command), environment, timeout);
        } catch (InvalidGuestSpec incomplete) {
            return Optional.of(incomplete.getMessage());
        }
    }
}
