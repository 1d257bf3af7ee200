package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.command.Zfs;
import dev.holdfast.storage.zfs.command.ZfsFailed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a person can do where pools or datasets differ so that ZFS refuses every stream: it gives a reason, in the words of
 * libzfs_sendrecv.c, but neither names the feature nor says what helps.
 */
final class Remedy {

    private static final String ALL_OR_NONE =
            "; the volume and the dataset that receives it differ in encryption: encrypt the datasets of all nodes, or none";

    private final Zfs zfs;
    private final String container;

    /** @param container the guest's own dataset */
    Remedy(Zfs zfs, String container) {
        this.zfs = zfs;
        this.container = container;
    }

    /**
     * To be added to what the command said; empty if there is nothing to add.
     *
     * @param needed features that the stream needs
     */
    String of(ZfsFailed failed, List<String> needed) {
        // OpenZFS 2.1 says this of every invalid stream, if the receive can be resumed.
        if (failed.says("kernel modules must be upgraded") && isPlainIntoEncrypted(needed)) {
            return ALL_OR_NONE;
        }
        if (failed.saysAny("pool must be upgraded", "unsupported feature", "kernel modules must be upgraded")) {
            return features(needed);
        }
        if (failed.says("embedded data stream feature with encrypted receive")) {
            return ALL_OR_NONE;
        }
        if (failed.says("inherited key must be loaded")) {
            return "; 'zfs load-key' on the receiving node loads it";
        }
        boolean needsWholeCopy =
                failed.saysAny("raw receive on top of existing unencrypted dataset", "does not match existing key", "IV set guid");
        return needsWholeCopy
                ? "; 'zfs rename " + container + "/" + GuestDatasets.REPLICA + " " + pool() + "/" + before()
                        + "' on the receiving node moves the old replica aside; the next transfer is a full one"
                : "";
    }

    /** An encrypted dataset takes no embedded blocks. */
    private boolean isPlainIntoEncrypted(List<String> needed) {
        if (!needed.contains("embedded_data") || needed.contains("encryption")) {
            return false;
        }
        try {
            return zfs.run(List.of("zfs", "get", "-H", "-o", "value", "encryption", container)).stream()
                    .anyMatch(cipher -> !cipher.equals("off"));
        } catch (IOException unknown) {
            return false;
        }
    }

    private String pool() {
        return container.split("/", 2)[0];
    }

    private String before() {
        return container.substring(container.lastIndexOf('/') + 1) + "-before";
    }

    private String features(List<String> needed) {
        Map<String, String> known;
        try {
            known = zfs.run(List.of("zpool", "get", "-H", "-p", "all", pool())).stream()
                    .map(line -> line.split("\t"))
                    .filter(fields -> fields.length > 2 && fields[1].startsWith("feature@"))
                    .collect(Collectors.toMap(fields -> fields[1].substring("feature@".length()), fields -> fields[2]));
        } catch (IOException unknown) {
            return "";
        }
        List<String> missing = new ArrayList<>();
        // A receive that can be resumed needs the first.
        Stream.concat(Stream.of("extensible_dataset"), needed.stream()).forEach(feature -> {
            String state = known.get(feature);
            if (state == null) {
                missing.add("the ZFS of the receiving node does not know the feature " + feature + ": update it");
            } else if (state.equals("disabled")) {
                missing.add("the pool lacks the feature " + feature + ": 'zpool set feature@" + feature + "=enabled "
                        + pool() + "' on the receiving node adds it");
            }
        });
        return missing.stream().map(each -> "; " + each).collect(Collectors.joining());
    }
}
