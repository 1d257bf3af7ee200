package dev.holdfast.spec;

import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.guest.RestartPolicy;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/** A guest's specification as the file that would describe it. */
public final class GuestSpecText {

    private GuestSpecText() {}

    /** The whole file; {@link GuestSpecFile} reads the same specification from it. */
    public static String yaml(GuestSpec spec) {
        return yaml(fields(spec));
    }

    /** A file with these fields. */
    public static String yaml(Map<String, Object> fields) {
        return new Dump(DumpSettings.builder()
                        .setDefaultFlowStyle(FlowStyle.BLOCK)
                        .build())
                .dumpToString(fields);
    }

    /** The fields as they are written in a file, in the order of the commented example. */
    public static Map<String, Object> fields(GuestSpec spec) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", spec.name());
        if (spec.machine() == null) {
            fields.put("command", spec.command());
        } else {
            fields.put("machine", MachineText.fields(spec.machine()));
        }
        if (spec.runAs() != null) {
            fields.put("user", spec.runAs().user());
            putIfGiven(fields, "group", spec.runAs().group());
        }
        if (spec.limits() != null) {
            Long memory = spec.limits().memoryBytes();
            Integer cpus = spec.limits().milliCpus();
            putIfGiven(fields, "memory", memory == null ? null : ByteSizeText.of(memory));
            putIfGiven(
                    fields,
                    "cpus",
                    cpus == null
                            ? null
                            : BigDecimal.valueOf(cpus, 3).stripTrailingZeros().toPlainString());
        }
        fields.put("environment", new LinkedHashMap<>(spec.environment()));
        fields.put("volume", lower(spec.volume()));
        if (spec.address() != null) {
            fields.put(
                    "address",
                    spec.address()
                            + (spec.network() == null
                                    ? ""
                                    : "/" + spec.network().prefix()));
        }
        if (spec.network() != null) {
            fields.put("interface", spec.network().interfaceName());
        }
        fields.put("port", spec.port());
        fields.put("probe", probe(spec.probe()));
        fields.put("restart", restart(spec.restart()));
        fields.put("replication", replication(spec.replication()));
        fields.put("maxDataLoss", spec.maxDataLoss() == null ? "none" : text(spec.maxDataLoss()));
        fields.put("requestedState", lower(spec.requestedState()));
        Map<String, Object> nodes = new LinkedHashMap<>();
        nodes.put("allowed", spec.nodes().allowed());
        nodes.put("preferred", spec.nodes().preferred());
        nodes.put("failback", spec.nodes().failback());
        nodes.put("leaveUnfitPool", spec.nodes().leaveUnfitPool());
        fields.put("nodes", nodes);
        fields.put("stopGrace", text(spec.stopGrace()));
        fields.put("drill", lower(spec.drill()));
        if (spec.backup() != null) {
            fields.put("backup", backup(spec.backup()));
        }
        putIfGiven(fields, "storedAs", spec.storedAs());
        return fields;
    }

    private static Map<String, Object> probe(ProbeSpec probe) {
        Map<String, Object> fields = new LinkedHashMap<>();
        switch (probe) {
            case ProbeSpec.Tcp _ -> fields.put("kind", "tcp");
            case ProbeSpec.Http http -> {
                fields.put("kind", "http");
                fields.put("path", http.path());
                fields.put("leastStatus", http.leastStatus());
                fields.put("mostStatus", http.mostStatus());
            }
            case ProbeSpec.Sql sql -> {
                fields.put("kind", "sql");
                fields.put("url", sql.url());
                putIfGiven(fields, "user", sql.user());
                putIfGiven(fields, "password", sql.password());
                fields.put("query", sql.query());
            }
            case ProbeSpec.Command command -> {
                fields.put("kind", "command");
                fields.put("command", command.command());
            }
            case ProbeSpec.Agent _ -> fields.put("kind", "agent");
        }
        fields.put("interval", text(probe.timing().interval()));
        fields.put("timeout", text(probe.timing().timeout()));
        fields.put("failuresBeforeDown", probe.timing().failuresBeforeDown());
        fields.put("startWithin", text(probe.timing().startWithin()));
        return fields;
    }

    private static Map<String, Object> restart(RestartPolicy policy) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("maxRestarts", policy.maxRestarts());
        fields.put("window", text(policy.window()));
        fields.put("backOff", text(policy.backOff()));
        fields.put("maxBackOff", text(policy.maxBackOff()));
        fields.put("maxRelocations", policy.maxRelocations());
        fields.put("relocationWindow", text(policy.relocationWindow()));
        // Each backup holds this text, and an older release refuses a key that it does not know.
        if (policy.onShutdown() != RestartPolicy.DEFAULT.onShutdown()) {
            fields.put("onShutdown", lower(policy.onShutdown()));
        }
        if (!policy.retryError().equals(RestartPolicy.DEFAULT.retryError())) {
            fields.put("retryError", policy.retryError().isZero() ? "none" : text(policy.retryError()));
        }
        return fields;
    }

    private static Map<String, Object> replication(ReplicationPolicy policy) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("interval", text(policy.interval()));
        fields.put("targets", policy.targets());
        fields.put("maxPause", text(policy.maxPause()));
        fields.put("keep", policy.keep());
        fields.put("keepTargets", policy.keepTargets());
        fields.put("keepDivergent", policy.keepDivergent() == null ? "none" : text(policy.keepDivergent()));
        if (policy.hook() != null) {
            fields.put("freeze", policy.hook().freeze());
            fields.put("thaw", policy.hook().thaw());
            fields.put("hookTimeout", text(policy.hook().timeout()));
            fields.put("onHookFailure", lower(policy.hook().onFailure()));
        } else if (policy.hookTimeout() != null) {
            fields.put("hookTimeout", text(policy.hookTimeout()));
        }
        return fields;
    }

    private static Map<String, Object> backup(BackupPolicy policy) {
        Map<String, Object> keep = new LinkedHashMap<>();
        keep.put("daily", text(policy.keep().daily()));
        keep.put("weekly", text(policy.keep().weekly()));
        keep.put("monthly", text(policy.keep().monthly()));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("to", policy.to());
        fields.put("every", text(policy.every()));
        putIfGiven(fields, "at", policy.at());
        putIfGiven(fields, "zone", policy.zone());
        fields.put("keep", keep);
        fields.put("prove", policy.prove() == null ? "none" : text(policy.prove()));
        return fields;
    }

    private static void putIfGiven(Map<String, Object> fields, String name, String value) {
        if (value != null) {
            fields.put(name, value);
        }
    }

    private static String text(Duration duration) {
        return DurationText.of(duration).replace(" ", "");
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
