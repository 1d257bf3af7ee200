package dev.holdfast.recovery;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.MachineUser;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.guest.Placeholders;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.Violation;
import dev.holdfast.core.readiness.Needs;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.host.lookup.NodeMemory;
import dev.holdfast.host.lookup.Programs;
import dev.holdfast.host.process.GuestSecrets;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.qemu.command.Prerequisites;
import dev.holdfast.qemu.command.ProcessorModels;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.recovery.facts.NodeFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Whether this node can start a guest: asked by each start, and ahead of it by {@link ReadinessWatch}. It changes
 * nothing, and reads nothing in the guest's volume.
 */
record StartCheck(GuestSpec spec, Placeholders values, NodeFacts node, Lookups lookups) {

    /**
     * Refuses a start that is certain to fail. The guard looks for the program itself: it may see other files.
     *
     * @throws InvalidGuestSpec if this node does not know the account, or does not allow the program
     */
    void now() throws Lack {
        requirements();
        if (spec.machine() != null) {
            Prerequisites.memory(spec.machine().memoryBytes(), NodeMemory.now().available());
        }
    }

    /**
     * What a later start would lack, with the promotion before it and the probe after it, as the end of a sentence that
     * begins with the node. Memory is left to the forecast, which counts it for all guests together.
     */
    Optional<String> ahead() {
        try {
            requirements();
            processor();
            return volume().or(this::user)
                    .or(() -> program("command", spec.command()))
                    .or(this::probe);
        } catch (Lack lack) {
            return Optional.of(lack.brief());
        } catch (InvalidGuestSpec invalid) {
            return Optional.of(brief(invalid.violations().getFirst()));
        }
    }

    private void requirements() throws Lack {
        try {
            if (MachineUser.chosen(spec).isPresent()) {
                lookups.account(spec.runAs());
            }
            if (spec.machine() == null) {
                spec.commandWith(values);
            } else {
                Prerequisites.check(spec, MachineSockets.of(node.run(), spec.name()), lookups);
            }
            for (Map.Entry<String, String> variable : new TreeMap<>(spec.environmentWith(values)).entrySet()) {
                secret("environment." + variable.getKey(), variable.getValue());
            }
        } catch (Lack lack) {
            throw lack;
        } catch (IOException failed) {
            throw new Lack("fails its check: " + failed.getMessage(), failed.getMessage());
        }
    }

    /** A start does not wait for this: QEMU refuses it just as fast. */
    private void processor() throws Lack {
        try {
            if (spec.machine() != null) {
                ProcessorModels.require(spec.machine(), lookups);
            }
        } catch (Lack lack) {
            throw lack;
        } catch (IOException failed) {
            throw new Lack("fails its check: " + failed.getMessage(), failed.getMessage());
        }
    }

    private void secret(String field, String written) throws Lack {
        String file = written.startsWith(Passwords.IN_FILE) ? written.substring(Passwords.IN_FILE.length()) : null;
        try {
            if (file != null && !file.startsWith(values.volume() + "/")) {
                new GuestSecrets().value(field, written);
            }
        } catch (IOException unusable) {
            throw new Lack("cannot use the secret file " + file, unusable.getMessage());
        }
    }

    private Optional<String> volume() {
        if (!spec.volume().isMetBy(node.volumes().kept())) {
            return Optional.of("does not keep volumes as " + spec.volume());
        }
        return node.volumes().lacksRoom(spec.storageName())
                ? Optional.of("has too little disk space to promote its replica")
                : Optional.empty();
    }

    private Optional<String> user() {
        return MachineUser.chosen(spec).isPresent() && NativeCalls.effectiveUser() != 0
                ? Optional.of("does not run as root, so it cannot change to user "
                        + spec.runAs().user())
                : Optional.empty();
    }

    private Optional<String> probe() {
        try {
            if (spec.probe() instanceof ProbeSpec.Sql sql && sql.password() != null) {
                secret("probe.password", sql.password());
            }
        } catch (Lack lack) {
            return Optional.of(lack.brief());
        }
        return spec.probe() instanceof ProbeSpec.Command probe
                ? program("probe.command", probe.command())
                : Optional.empty();
    }

    private Optional<String> program(String field, List<String> command) {
        String path = spec.environmentWith(values).getOrDefault("PATH", System.getenv("PATH"));
        Path volume = Path.of(values.volume());
        List<String> expanded = values.command(field, command);
        return expanded.stream()
                .findFirst()
                .filter(program -> Programs.isMissing(program, path, volume))
                .map("has no program "::concat)
                .or(() -> Needs.script(expanded)
                        .filter(script -> Programs.isMissingFile(script, volume))
                        .map("has no file "::concat));
    }

    private static String brief(Violation violation) {
        if (violation.field().endsWith("command[0]")) {
            return "does not list " + violation.value() + " in allowedPrograms";
        }
        return violation.field().equals("user") || violation.field().equals("group")
                ? "has no " + violation.field() + " " + violation.value()
                : "cannot use its " + violation.field();
    }
}
