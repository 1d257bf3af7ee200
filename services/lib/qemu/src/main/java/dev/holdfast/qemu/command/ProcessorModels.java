package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.node.Processor;
import dev.holdfast.host.lookup.Lack;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.host.process.Command;
import dev.holdfast.qemu.monitor.QemuMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The models of processors that QEMU can give on this node. */
public final class ProcessorModels {

    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(20);

    private static final String V2 = "qemu64,+pni,+ssse3,+sse4.1,+sse4.2,+popcnt";
    private static final String V3 = V2 + ",+aes,+xsave,+avx,+avx2,+bmi1,+bmi2,+f16c,+fma,+abm,+movbe";

    /** The levels of the x86-64 psABI, by the names that Proxmox gives them. QEMU does not know these. */
    private static final Map<String, String> LEVELS = Map.of(
            "x86-64-v2",
            V2,
            "x86-64-v2-aes",
            V2 + ",+aes",
            "x86-64-v3",
            V3,
            "x86-64-v4",
            V3 + ",+avx512f,+avx512bw,+avx512cd,+avx512dq,+avx512vl");

    /** Updates of microcode and Linux take these away, and a model with them would then start nowhere. */
    private static final Set<String> WITHDRAWN = Set.of("hle", "rtm", "mpx", "xsaves");

    /** No model has all of these, so QEMU's docs/system/cpu-models-x86.rst.inc says to add them by hand. */
    private static final List<String> AGAINST_SPECULATION =
            List.of("spec-ctrl", "stibp", "ssbd", "md-clear", "ibpb", "amd-stibp", "amd-ssbd", "virt-ssbd");

    /** Those of QEMU's docs/system/i386/hyperv.rst that every processor with KVM can give. */
    private static final String ENLIGHTENMENTS =
            ",hv-relaxed=on,hv-vapic=on,hv-spinlocks=0x1fff,hv-time=on,hv-vpindex=on"
                    + ",hv-runtime=on,hv-synic=on,hv-stimer=on,hv-reset=on,hv-ipi=on";

    private static final String FEATURES = "/return/model/props";
    private static final int HASH_DIGITS = 16;

    private ProcessorModels() {}

    /** What follows {@code -cpu}. The owner's own features come last, so they win. Only KVM has enlightenments. */
    static String argument(MachineSpec machine) {
        boolean isKvm = machine.accelerator() == MachineSpec.Accelerator.KVM;
        String cpu =
                spelledOut(machine.cpu()).replaceFirst("^" + MachineSpec.AUTO_CPU + "(?=,|$)", isKvm ? "host" : "max");
        return isKvm && machine.os() == MachineSpec.Os.WINDOWS
                ? cpu.replaceFirst("^[^,]+", "$0" + ENLIGHTENMENTS)
                : cpu;
    }

    /** With QEMU's own words in the place of a level. */
    public static String spelledOut(String cpu) {
        String model = cpu.split(",")[0];
        return LEVELS.getOrDefault(model.toLowerCase(Locale.ROOT), model) + cpu.substring(model.length());
    }

    /** Refuses a machine whose model this QEMU does not know, or cannot give whole although it has to. That takes a start of QEMU. */
    public static void require(MachineSpec machine, Lookups lookups) throws IOException {
        if (machine.hasNodesCpu()) {
            return;
        }
        Path qemu = QemuProgram.require().path();
        String accelerator = machine.accelerator() == MachineSpec.Accelerator.KVM ? "kvm" : "tcg";
        List<String> options = List.of("-machine", "q35,accel=" + accelerator, "-cpu", argument(machine));
        lookups.get(options, List.of(qemu), Boolean.class, () -> {
            Command.Result tried = run(options, List.of(), true);
            if (!tried.succeeded()) {
                // Its greeting may stand in the middle of its error.
                String said = tried.output()
                        .replaceAll("\\{.*}\\R", "")
                        .lines()
                        .findFirst()
                        .orElse("QEMU fails");
                throw new Lack(
                        "cannot give the processor " + machine.cpu(),
                        "cpu: this node cannot give %s (%s): set machine.cpu=auto for the best that all nodes have"
                                .formatted(machine.cpu(), said));
            }
            return true;
        });
    }

    /** Empty on a node without KVM or QEMU. */
    public static Optional<Processor> here(Lookups lookups) throws IOException {
        Optional<QemuProgram> qemu = QemuProgram.find().filter(_ -> HardwareVirtualization.isThere());
        return qemu.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        lookups.get(Processor.class, List.of(qemu.get().path()), Processor.class, () -> of("kvm")));
    }

    /** Only models with a version count: a name without one may stand for another after an update. */
    static Processor of(String accelerator) throws IOException {
        List<String> options = List.of("-machine", "none,accel=" + accelerator);
        List<QemuMessage> first = ask(options, List.of(expansion("max"), "{\"execute\":\"query-cpu-definitions\"}"));
        List<String> names = first.getLast().items().stream()
                .filter(model -> model.hasEmptyListAt("/unavailable-features")
                        && !model.valueAt("/deprecated").equals("true"))
                .map(model -> model.valueAt("/name"))
                .filter(name -> name.matches("[\\w.-]+-v\\d+"))
                .toList();
        return of(
                first.getFirst().valueAt(FEATURES + "/vendor"),
                first.getFirst().trueAt(FEATURES),
                features(options, names));
    }

    static Map<String, List<String>> features(List<String> options, List<String> models) throws IOException {
        List<QemuMessage> expanded =
                ask(options, models.stream().map(ProcessorModels::expansion).toList());
        Map<String, List<String>> features = new HashMap<>();
        IntStream.range(0, models.size())
                .forEach(i -> features.put(models.get(i), expanded.get(i).trueAt(FEATURES)));
        return features;
    }

    /** @param usable the features of each model that the host can give whole */
    static Processor of(String vendor, List<String> ofHost, Map<String, List<String>> usable) {
        Map<String, List<String>> features = new HashMap<>(usable);
        features.putAll(levels(usable.get("qemu64-v1"), ofHost));
        // Every model from Milan on has XSAVES, so those hosts would get no model of their own generation.
        usable.forEach((name, all) -> {
            if (name.matches("EPYC-(?!Rome|v).*") && all.contains("xsaves")) {
                features.put(
                        name + ",-xsaves",
                        all.stream().filter(each -> !each.equals("xsaves")).toList());
            }
        });
        return new Processor(
                vendor,
                QemuCommand.hash(ofHost.toString()).substring(0, HASH_DIGITS),
                ranked(features),
                AGAINST_SPECULATION.stream().filter(ofHost::contains).toList());
    }

    /**
     * The levels that the host has, with their features. Hosts of two makers may share no model that is as good.
     *
     * @param base the features of qemu64; null if the host lacks one
     */
    private static Map<String, List<String>> levels(List<String> base, List<String> ofHost) {
        Map<String, List<String>> levels = new HashMap<>();
        LEVELS.forEach((level, words) -> {
            List<String> added = Stream.of(words.split(",\\+")).skip(1).toList();
            if (base != null && ofHost.containsAll(added)) {
                levels.put(
                        level,
                        Stream.concat(base.stream(), added.stream()).distinct().toList());
            }
        });
        return levels;
    }

    /** Today's systems do not boot without SSE 4.2, and some not without AVX2. */
    private static List<String> ranked(Map<String, List<String>> features) {
        return features.keySet().stream()
                .filter(name ->
                        features.get(name).contains("sse4.2") && Collections.disjoint(features.get(name), WITHDRAWN))
                .sorted(Comparator.<String, Boolean>comparing(
                                name -> features.get(name).contains("avx2"))
                        .thenComparingLong(name -> features.get(name).stream()
                                .filter(each -> !each.startsWith("vmx"))
                                .count())
                        .thenComparing(name -> name)
                        .reversed())
                .toList();
    }

    private static String expansion(String model) {
        return "{\"execute\":\"query-cpu-model-expansion\",\"arguments\":{\"type\":\"static\",\"model\":{\"name\":\"%s\"}}}"
                .formatted(model);
    }

    /** One answer for each question. */
    private static List<QemuMessage> ask(List<String> options, List<String> questions) throws IOException {
        Command.Result said = run(options, questions, false);
        List<QemuMessage> answers = said.output()
                .lines()
                .filter(line -> line.startsWith("{\"return\""))
                .skip(1)
                .limit(questions.size())
                .map(QemuMessage::new)
                .toList();
        if (!said.succeeded() || said.output().contains("{\"error\"") || answers.size() < questions.size()) {
            throw new IOException("QEMU does not name its processors: "
                    + said.output().lines().reduce("", (_, last) -> last));
        }
        return answers;
    }

    private static Command.Result run(List<String> options, List<String> questions, boolean withErrors)
            throws IOException {
        List<String> command =
                new ArrayList<>(List.of(QemuProgram.require().path().toString()));
        command.addAll(List.of("-no-user-config", "-nodefaults", "-display", "none", "-S", "-qmp", "stdio"));
        command.addAll(options);
        Command qemu = Command.of(command).within(ANSWERS_WITHIN);
        Command.Result said = QmpBatch.run(withErrors ? qemu.withErrors() : qemu, questions);
        if (said.timedOut()) {
            throw new IOException("QEMU does not try a processor within " + ANSWERS_WITHIN.toSeconds() + " s");
        }
        return said;
    }
}
