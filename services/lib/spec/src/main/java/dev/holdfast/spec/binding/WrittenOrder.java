package dev.holdfast.spec.binding;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The components that earlier releases write, in their order. Add none: a component that is not named here comes last,
 * and is left out while it has its default. Each backup holds this text, and an older release refuses a key that it
 * does not know.
 */
final class WrittenOrder {

    /** One with a question mark is left out while it has its default. */
    private static final Map<String, List<String>> BY_RECORD =
            """
            GuestSpec name command? machine runAs limits environment volume address network port probe restart \
            replication maxDataLoss requestedState nodes stopGrace drill backup
            Tcp timing
            Http path leastStatus mostStatus timing
            Sql url user password query timing
            Command command timing
            Agent timing
            ProbeTiming interval timeout failuresBeforeDown startWithin
            RestartPolicy maxRestarts window backOff maxBackOff maxRelocations relocationWindow
            ReplicationPolicy interval targets maxPause keep keepTargets keepDivergent hook
            FreezeHook freeze thaw timeout onFailure
            NodeRules allowed preferred failback leaveUnfitPool
            MachineSpec memoryBytes cpus cpu type firmware disks network agent freeze? clock accelerator
            MachineDisk file kind bus
            MachineNetwork bridge forward? mac model
            BackupPolicy to every at zone keep prove
            BackupKeep daily weekly monthly
            """.lines().map(line -> List.of(line.split(" "))).collect(Collectors.toMap(List::getFirst, words -> words));

    private WrittenOrder() {}

    static int placeOf(RecordComponent component) {
        List<String> names = namesBeside(component);
        int place = Math.max(names.indexOf(component.getName()), names.indexOf(component.getName() + "?"));
        return place < 0 ? names.size() : place;
    }

    static boolean isAlwaysWritten(RecordComponent component) {
        return namesBeside(component).contains(component.getName());
    }

    private static List<String> namesBeside(RecordComponent component) {
        return BY_RECORD.getOrDefault(component.getDeclaringRecord().getSimpleName(), List.of());
    }
}
