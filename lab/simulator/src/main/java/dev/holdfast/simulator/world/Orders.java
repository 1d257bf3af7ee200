package dev.holdfast.simulator.world;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.GuestOrder;
import dev.holdfast.core.event.GuestEvent.ReplicaCommand;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.simulator.world.log.Logged;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What one incarnation of a node is told to do, and who does it. */
final class Orders {

    private final Life life;
    private final Map<String, GuestWork> work = new TreeMap<>();

    Orders(Life life) {
        this.life = life;
    }

    void read(List<Logged> records) {
        for (Logged record : records) {
            if (record.input().body() instanceof GuestOrder order && order.node().equals(life.machine.name)) {
                carryOut(order);
            }
        }
    }

    private void carryOut(GuestOrder order) {
        switch (order) {
            case StartGuest start -> {
                // For whom it is, is the start rule's to judge.
                work(start.guest()).start(start);
                if (start.incarnation().equals(life.incarnation())) {
                    life.replication.own(start);
                }
            }
            case GuestEvent.PerformAction _ -> { }
            case StopGuest stop -> work(stop.guest()).stop(stop);
            case ReplicaCommand command -> {
                if (command.incarnation().equals(life.incarnation())) {
                    life.replication.carryOut(command);
                }
            }
        }
    }

    GuestWork work(String guest) {
        return work.computeIfAbsent(guest, name -> new GuestWork(life, name));
    }

    void exited(String guest, StartGuest order) {
        life.in(life.world.chance.millis(1, 5), () -> {
            if (order.incarnation().equals(life.incarnation())) {
                work(guest).exited(order.epoch());
            }
        });
    }

    void lookAtVolume(GuestState known) {
        life.replication.tidy(known);
        if (life.world.hasNewestRules) {
            work(known.name()).lookAtVolume(known);
        }
    }

    /** Their probes find that out. */
    void health(boolean answering) {
        work.values().forEach(each -> each.health(answering));
    }

    void nodeStops() {
        work.values().forEach(GuestWork::nodeStops);
    }
}
