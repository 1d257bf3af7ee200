package dev.holdfast.view.journal;

import dev.holdfast.audit.file.JournalFileWriter;
import dev.holdfast.core.guest.DrillPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.OperatorCommand.Switchover;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.journal.Chain;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.simulator.journal.SimulatedJournal;
import dev.holdfast.simulator.scenario.Action;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.simulator.scenario.ScriptedRun;
import dev.holdfast.simulator.scenario.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The journal of a cluster whose guest shop-db was away three times: its node lost power, it moved, it crashed. */
public final class Outages {

    public static final String GUEST = "shop-db";
    private static final Duration LONG = Duration.ofSeconds(40);

    private Outages() {}

    /** Writes it as 'export' does. */
    public static void export(Path file) throws IOException {
        export(file, GUEST);
    }

    /** The same with another name for the guest. */
    public static void export(Path file, String guest) throws IOException {
        List<byte[]> values = journal(guest);
        try (JournalFileWriter writer = new JournalFileWriter(
                file, "clinic", Chain.text(Chain.beginning()), false, Optional.empty())) {
            for (byte[] value : values) {
                writer.add(value);
            }
            writer.complete(values.size());
        }
    }

    private static List<byte[]> journal(String guest) {
        List<byte[]> values = new ArrayList<>();
        ScriptedRun run = new ScriptedRun(
                Setting.of(List.of("a", "b", "c"), Timing.DEFAULT),
                new SimulatedJournal(Codecs.derivingIds(), CheckpointPlan.HOURLY, values::add));
        run.powerOnAll();
        run.at(Duration.ofSeconds(5), new Action.Declare(Guests.named(guest).with(GuestSpec::drill, DrillPolicy.PULL)));
        run.runUntil(LONG);
        String first = owner(run, guest);
        run.act(new Action.PowerOff(first));
        after(run, LONG);
        run.act(new Action.PowerOn(first));
        after(run, LONG);
        run.act(new Action.Ask(new Switchover(guest, first)));
        after(run, LONG);
        run.act(new Action.Crash(guest));
        after(run, LONG);
        return values;
    }

    private static String owner(ScriptedRun run, String guest) {
        return ((GuestPhase.Running) run.state().guests().get(guest).phase()).runner().node();
    }

    private static void after(ScriptedRun run, Duration time) {
        run.runUntil(run.now().plus(time));
    }
}
