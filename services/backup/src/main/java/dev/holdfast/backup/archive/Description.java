package dev.holdfast.backup.archive;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdfast.backup.BackupException;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.storage.manifest.ManifestFile.Counts;
import dev.holdfast.storage.restore.ThinFile;
import dev.holdfast.storage.volume.ReadableSnapshot.Layout;
import dev.holdfast.storage.volume.SnapshotDamaged;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The file {@code holdfast.json} of a backup. Later releases may add keys; one that changes a meaning raises the version.
 *
 * @param yaml the text of {@code guest.yaml}, so that one read opens a backup
 * @param command the guest's command, which stays readable even if a new guest may not have it
 * @param folder the name below {@code /volume} that holds the files or the parts
 * @param counts the stored ones are those below {@code /volume}; devices are in none of them
 * @param thin plain files that are fetched without their holes; they are in the counts with their whole length
 */
record Description(
        String yaml,
        List<String> command,
        String cluster,
        String clusterId,
        Map<String, String> nodeAddresses,
        String node,
        Instant dataAt,
        Layout layout,
        String folder,
        Counts counts,
        List<Device> devices,
        List<ThinFile> thin) {

    static final String FILE = "holdfast.json";
    static final String VOLUME = "volume";
    static final String MANIFEST = "manifest";
    static final int MOST_BYTES = 1024 * 1024;
    static final ObjectMapper JSON = new ObjectMapper();

    private static final int VERSION = 1;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._+-]{0,254}");
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8,64}");
    /** No sum of such numbers overflows. */
    private static final long LARGEST_NUMBER = 1L << 50;
    /** What a file system may take for a name beyond its data. */
    private static final long ROOM_PER_NAME = 4096;

    private static final long SPARE_ROOM = 1024 * 1024;

    /**
     * A block device, in a snapshot of its own.
     *
     * @param file its name there, and that of the image file that it becomes
     * @param data how many of its bytes are in blocks that are not all zeros
     */
    record Device(String file, String snapshot, long bytes, long data) {}

    long files() {
        return counts.files() + devices.size();
    }

    long bytes() {
        return counts.bytes() + devices.stream().mapToLong(Device::data).sum();
    }

    /** Parts are deleted as they are used, so they count once. */
    long room() {
        return bytesBesideThinFiles()
                + thin.stream().mapToLong(ThinFile::data).sum()
                + devices.stream().mapToLong(Device::data).sum()
                + (counts.names() + (layout == Layout.PARTS ? counts.storedFiles() : 0)) * ROOM_PER_NAME
                + SPARE_ROOM;
    }

    long bytesBesideThinFiles() {
        return counts.storedBytes() - thin.stream().mapToLong(ThinFile::bytes).sum();
    }

    /** Where the files or the parts are in the snapshot. */
    String root() {
        return "/" + VOLUME + "/" + folder;
    }

    GuestSpec spec() throws BackupException {
        return switch (GuestSpecFile.parse("guest.yaml", yaml, command)) {
            case GuestSpecReading.Accepted accepted -> accepted.spec();
            // Only the field: its value may be a secret.
            case GuestSpecReading.Refused refused ->
                throw new BackupException(
                        Kind.OTHER,
                        "This release cannot read the field '"
                                + refused.problems().getFirst().field()
                                + "' of the backup's guest.yaml. Use the release that made the backup.");
        };
    }

    byte[] encode() throws IOException {
        ObjectNode json = JSON.createObjectNode()
                .put("version", VERSION)
                .put("cluster", cluster)
                .put("clusterId", clusterId);
        new TreeMap<>(nodeAddresses).forEach(json.putObject("nodeAddresses")::put);
        json.put("node", node)
                .put("dataAt", dataAt.toString())
                .put("layout", layout.name().toLowerCase(Locale.ROOT))
                .put("folder", folder);
        json.put("names", counts.names()).put("files", counts.files()).put("bytes", counts.bytes());
        json.put("storedFiles", counts.storedFiles()).put("storedBytes", counts.storedBytes());
        ArrayNode list = json.putArray("devices");
        for (Device device : devices) {
            list.addObject()
                    .put("file", device.file())
                    .put("snapshot", device.snapshot())
                    .put("bytes", device.bytes())
                    .put("data", device.data());
        }
        ArrayNode thinFiles = json.putArray("thin");
        for (ThinFile file : thin) {
            ObjectNode one = thinFiles.addObject().put("path", file.path());
            one.put("bytes", file.bytes()).put("data", file.data()).put("mode", file.mode());
            one.put("user", file.user()).put("group", file.group()).put("mtime", file.mtime());
            file.extended().forEach(one.putObject("extended")::put);
        }
        command.forEach(json.putArray("command")::add);
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(json.put("spec", yaml));
    }

    static Description decode(byte[] bytes) throws SnapshotDamaged, BackupException {
        JsonNode json;
        try {
            json = JSON.readTree(bytes);
        } catch (IOException notJson) {
            throw new SnapshotDamaged(FILE + " is not JSON");
        }
        if (number(json, "version") > VERSION) {
            throw new BackupException(
                    Kind.OTHER, "A newer release of Holdfast made this backup. Use that release to read it.");
        }
        List<String> command = new ArrayList<>();
        json.path("command").forEach(word -> command.add(word.asText()));
        List<Device> devices = new ArrayList<>();
        for (JsonNode each : json.path("devices")) {
            devices.add(new Device(
                    text(each, "file", NAME), text(each, "snapshot", ID), number(each, "bytes"), number(each, "data")));
        }
        Counts counts = new Counts(
                number(json, "names"),
                number(json, "files"),
                number(json, "bytes"),
                number(json, "storedFiles"),
                number(json, "storedBytes"));
        try {
            return new Description(
                    json.path("spec").asText(),
                    command,
                    json.path("cluster").textValue(),
                    json.path("clusterId").textValue(),
                    texts(json.path("nodeAddresses")),
                    json.path("node").textValue(),
                    Instant.parse(json.path("dataAt").asText()),
                    Layout.valueOf(json.path("layout").asText().toUpperCase(Locale.ROOT)),
                    text(json, "folder", NAME),
                    counts,
                    devices,
                    thin(json));
        } catch (DateTimeParseException | IllegalArgumentException wrong) {
            throw new SnapshotDamaged(FILE + " has no valid 'dataAt' or 'layout'");
        }
    }

    private static List<ThinFile> thin(JsonNode json) throws SnapshotDamaged {
        List<ThinFile> thin = new ArrayList<>();
        for (JsonNode each : json.path("thin")) {
            if (!ThinFile.isPath(each.path("path").asText())) {
                throw new SnapshotDamaged(FILE + " has no valid 'path'");
            }
            thin.add(new ThinFile(
                    each.path("path").asText(),
                    number(each, "bytes"),
                    number(each, "data"),
                    (int) number(each, "mode"),
                    each.path("user").asInt(),
                    each.path("group").asInt(),
                    each.path("mtime").asLong(),
                    texts(each.path("extended"))));
        }
        return thin;
    }

    private static Map<String, String> texts(JsonNode object) {
        Map<String, String> texts = new TreeMap<>();
        object.properties()
                .forEach(each -> texts.put(each.getKey(), each.getValue().asText()));
        return texts;
    }

    static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    private static String text(JsonNode json, String key, Pattern form) throws SnapshotDamaged {
        String text = json.path(key).asText();
        if (!form.matcher(text).matches()) {
            throw new SnapshotDamaged(FILE + " has no valid '" + key + "'");
        }
        return text;
    }

    private static long number(JsonNode json, String key) throws SnapshotDamaged {
        long number = json.path(key).asLong(-1);
        if (number < 0 || number > LARGEST_NUMBER) {
            throw new SnapshotDamaged(FILE + " has no valid '" + key + "'");
        }
        return number;
    }
}
