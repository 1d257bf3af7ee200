package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineUser;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RunAs;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives each new VM a user number that no other guest has. It is random, so that commands that run at once choose different ones.
 *
 * @param mayHaveOldNodes whether a node may still run 0.4
 */
@NullMarked
public record UserAssignment(List<GuestSpec> guests, boolean mayHaveOldNodes, RandomGenerator random) {
    public static UserAssignment in(ClusterState state) {
        return new UserAssignment(
                state.guests().values().stream().map(GuestState::spec).toList(),
                !state.hasRules(RulesVersion.V5),
                new Random());
    }

    /**
     * A file without {@code user} keeps the number that its VM has. A VM that has none gets none.
     *
     * @param before of the guest whose data it goes on with; null for none
     */
    GuestSpec declared(GuestSpec spec, @Nullable GuestSpec before) {
        if (spec.machine() == null || spec.runAs() != null) {
            return spec;
        }
        if (before == null || before.machine() == null) {
            return withFreeNumber(spec);
        }
        return MachineUser.assigned(before).isPresent() ? spec.with(GuestSpec::runAs, before.runAs()) : spec;
    }

    /** A clone, or a backup that is restored beside its guest, is a new VM. */
    public GuestSpec copied(GuestSpec copy) {
        return copy.machine() == null || MachineUser.chosen(copy).isPresent() ? copy : withFreeNumber(copy);
    }

    /** A restored VM keeps its number, unless another guest has it. */
    public GuestSpec restored(GuestSpec spec) {
        return sharer(spec).isPresent() ? withFreeNumber(spec) : spec;
    }

    /** Another guest with the number of this one. */
    Optional<String> sharer(GuestSpec spec) {
        return MachineUser.assigned(spec).stream()
                .boxed()
                .flatMap(number -> guests.stream().filter(guest -> uses(guest, number)))
                .map(GuestSpec::name)
                .filter(name -> !name.equals(spec.name()))
                .findFirst();
    }

    private GuestSpec withFreeNumber(GuestSpec spec) {
        if (mayHaveOldNodes && spec.probe() instanceof ProbeSpec.Command) {
            // A node with 0.4 would run the probe as that user, too.
            return spec.with(GuestSpec::runAs, null);
        }
        long number;
        do {
            number = MachineUser.FIRST + random.nextInt(MachineUser.COUNT);
        } while (isTaken(number));
        return spec.with(
                GuestSpec::runAs,
                RunAs.builder().set(RunAs::user, Long.toString(number)).build());
    }

    private boolean isTaken(long number) {
        return guests.stream().anyMatch(guest -> uses(guest, number));
    }

    private static boolean uses(GuestSpec guest, long number) {
        RunAs account = guest.runAs();
        String digits = Long.toString(number);
        return account != null && (digits.equals(account.user()) || digits.equals(account.group()));
    }
}
