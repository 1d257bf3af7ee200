package dev.holdfast.core.node;

import java.util.List;
import java.util.Optional;

/**
 * What a node's processor gives to machines under KVM.
 *
 * @param vendor as CPUID names it
 * @param features a hash of all that {@code cpu: host} has there
 * @param models the named models that it can run, the best first
 */
public record Processor(String vendor, String features, List<String> models) {

    private static final int MOST_MODELS = 128;

    public Processor {
        models = models.stream().limit(MOST_MODELS).toList();
    }

    /** The best model that all of them can run. */
    public static Optional<String> bestCommonModel(List<Processor> processors) {
        return processors.stream()
                .limit(1)
                .flatMap(first -> first.models.stream())
                .filter(model -> processors.stream().allMatch(each -> each.models.contains(model)))
                .findFirst();
    }
}
