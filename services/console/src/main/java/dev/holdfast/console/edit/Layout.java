package dev.holdfast.console.edit;

import dev.holdfast.view.output.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Where the settings stand: the common ones first, the others folded away by section. A key or section that is not named
 * here is shown all the same.
 *
 * @param common by their labels
 * @param sections by their titles
 */
public record Layout(Map<String, Setting> common, Map<String, List<Setting>> sections) {

    private static final Map<String, String> OF_MACHINE = pairs(
            "machine.memory=Memory",
            "machine.cpus=Processors",
            "replication.mode=Mirror",
            "replication.interval=Copy every",
            "backup.to=Back up to",
            "backup.every=Back up every");
    private static final Map<String, String> OF_PROGRAM = pairs(
            "memory=Memory",
            "cpus=Processors",
            "replication.interval=Copy every",
            "maxDataLoss=May lose",
            "backup.to=Back up to",
            "backup.every=Back up every");

    private static final String OTHER = "Address, account and the rest";
    private static final Map<String, String> TITLES = pairs(
            "machine.disks=Disks",
            "machine.network=Network cards",
            "replication=Replication",
            "backup=Backup",
            "after=Start order",
            "afterLimit=Start order",
            "requires=Start order",
            "priority=Start order",
            "stopOnBattery=Start order",
            "nodes=Nodes and rules",
            "machine=Other hardware",
            "probe=Probe",
            "restart=Restarts");

    static Layout of(List<Setting> settings) {
        Map<String, Setting> left = new LinkedHashMap<>();
        settings.forEach(setting -> left.put(setting.key(), setting));
        Map<String, Setting> common = new LinkedHashMap<>();
        (left.containsKey("machine.memory") ? OF_MACHINE : OF_PROGRAM)
                .forEach((key, label) -> common.put(label, left.remove(key)));
        SequencedMap<String, List<Setting>> sections = new LinkedHashMap<>();
        TITLES.values().forEach(title -> sections.put(title, new ArrayList<>()));
        left.values()
                .forEach(setting -> sections.computeIfAbsent(titleOf(setting.key()), _ -> new ArrayList<>())
                        .add(setting));
        sections.putLast(OTHER, sections.get(OTHER));
        sections.values().removeIf(List::isEmpty);
        return new Layout(common, sections);
    }

    private static String titleOf(String key) {
        String section = key.split("\\.")[0];
        return TITLES.getOrDefault(
                key, TITLES.getOrDefault(section, section.equals(key) ? OTHER : Wording.capitalized(section)));
    }

    private static Map<String, String> pairs(String... pairs) {
        Map<String, String> map = new LinkedHashMap<>();
        Stream.of(pairs).map(pair -> pair.split("=")).forEach(pair -> map.put(pair[0], pair[1]));
        return map;
    }
}
