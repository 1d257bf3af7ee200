package dev.holdfast.operations.imports.format;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Chooses the hardware of an OVF that offers several sizes (DSP0243, DeploymentOptionSection). */
record OvfItems(Xml envelope, Xml system, ForeignMachine machine) {

    private static final int MOST_ITEMS = 1_000;

    /** The items of the default configuration, without those that only state a range. */
    List<Xml> chosen() {
        List<Xml> sections = system.all("VirtualHardwareSection");
        if (sections.isEmpty() || sections.getFirst().children().count() > MOST_ITEMS) {
            machine.refuse("it must have a VirtualHardwareSection of at most " + MOST_ITEMS
                    + " items. Export the machine again");
            return List.of();
        }
        if (sections.size() > 1) {
            machine.leaveOut("VirtualHardwareSection", "all but the first of " + sections.size());
        }
        String configuration = defaultConfiguration();
        List<Xml> chosen = new ArrayList<>();
        sections.getFirst()
                .children()
                .filter(item -> item.name().endsWith("Item") && !item.has("bound", "min") && !item.has("bound", "max"))
                .filter(item -> item.attribute("configuration")
                        .map(ids -> List.of(ids.split("\\s+")).contains(configuration))
                        .orElse(true))
                .forEach(item -> chosen.stream()
                        .filter(earlier -> isRefined(earlier, item))
                        .findFirst()
                        .ifPresentOrElse(earlier -> earlier.prepend(item), () -> chosen.add(item)));
        return chosen;
    }

    /** A later item of the same id replaces those elements of the earlier one that it has. */
    private static boolean isRefined(Xml earlier, Xml item) {
        return item.attribute("configuration").isPresent()
                && item.textOf("InstanceID").isPresent()
                && item.textOf("InstanceID").equals(earlier.textOf("InstanceID"));
    }

    private String defaultConfiguration() {
        List<String> ids = envelope.within("DeploymentOptionSection")
                .flatMap(section -> section.all("Configuration").stream())
                .sorted(Comparator.comparing(each -> !each.has("default", "true") && !each.has("default", "1")))
                .flatMap(each -> each.attribute("id").stream())
                .toList();
        if (ids.size() > 1) {
            machine.notes.add("it gets the source's default configuration, %s. The others are: %s"
                    .formatted(ids.getFirst(), String.join(", ", ids.subList(1, ids.size()))));
        }
        return ids.isEmpty() ? "" : ids.getFirst();
    }
}
