package dev.holdfast.core.node;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a node's processor gives to machines under KVM.
 *
 * @param vendor as CPUID names it
 * @param features a hash of all that {@code cpu: host} has there
 * @param models the named models that it can run, the best first
 * @param flags the features against attacks by speculation that it can add to a model
 */
public record Processor(String vendor, String features, List<String> models, List<String> flags) {

    private static final int MOST_MODELS = 128;
    private static final int MOST_FLAGS = 16;

    public Processor {
        models = models.stream().limit(MOST_MODELS).toList();
        flags = flags.stream().limit(MOST_FLAGS).toList();
    }

    /**
     * Whether the model is one of this processor's maker, or of none. KVM keeps the host's vendor, so with another maker's model a
     * system sees a processor that does not exist, and leaves out the mitigations for the real one.
     */
    public boolean isOfItsMaker(String model) {
        String name = model.toLowerCase(Locale.ROOT);
        if (name.matches("(x86-64|qemu|kvm|host|max|auto|base).*")) {
            return true;
        }
        return switch (vendor) {
            case "AuthenticAMD" -> name.matches("(epyc|opteron|phenom|athlon).*");
            case "HygonGenuine" -> name.startsWith("dhyana");
            case "GenuineIntel" -> !name.matches("(epyc|opteron|phenom|athlon|dhyana|yongfeng|shijidadao).*");
            default -> name.matches("(yongfeng|shijidadao).*");
        };
    }

    /** The flags that all of them have. */
    public static List<String> commonFlags(List<Processor> processors) {
        return processors.stream()
                .limit(1)
                .flatMap(first -> first.flags.stream())
                .filter(flag -> processors.stream().allMatch(each -> each.flags.contains(flag)))
                .toList();
    }

    /** The best model of their maker that all of them can run, with the flags that all have, as {@code -cpu} takes it. */
    public static Optional<String> bestCommonModel(List<Processor> processors) {
        return processors.stream()
                .limit(1)
                .flatMap(first -> first.models.stream())
                .filter(model ->
                        processors.stream().allMatch(each -> each.models.contains(model) && each.isOfItsMaker(model)))
                .map(model -> commonFlags(processors).stream().reduce(model, (cpu, flag) -> cpu + ",+" + flag))
                .findFirst();
    }
}
