package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import dev.holdfast.core.guest.DurationText;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a target keeps its off-site copy. The fields are explained in infra/examples/backup/copy.yaml.
 *
 * @param address {@code https://HOST/BUCKET/PATH}, or the absolute path of a folder; without a slash at its end
 * @param accessKey null for a folder, and so is the secret key
 * @param certificate PEM text; null for the system's authorities
 * @param keep how long each copy stays, and is locked in a bucket
 */
public record CopyPlace(
        String address,
        String region,
        String accessKey,
        String secretKey,
        String certificate,
        Duration keep,
        CopyLimits limits) {

    private static final List<String> FIELDS =
            List.of("address", "region", "accessKey", "secretKey", "certificate", "keep");
    private static final Pattern BUCKET = Pattern.compile(
            "(?i:s3:)?((?i:https?)://(?:[A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+])(?::\\d{1,5})?(?:/\\w[\\w.-]*)+)/*");
    private static final Pattern DAYS = Pattern.compile("(\\d{1,6})\\s?(?:d|days?)");
    private static final Duration LONGEST_KEEP = Duration.ofDays(366);

    public CopyPlace(
            String address, String region, String accessKey, String secretKey, String certificate, Duration keep) {
        this(address, region, accessKey, secretKey, certificate, keep, CopyLimits.DEFAULT);
    }

    /** Reads a file as a person wrote it. */
    public static CopyPlace read(Path file) throws BackupException {
        TargetYaml yaml = new TargetYaml(file, "copy.yaml", FIELDS);
        String address =
                yaml.value("address").orElseThrow(() -> yaml.mistake("address", "is missing. Say where the copy goes"));
        if (address.matches("/\\P{Cc}+")) {
            return new CopyPlace(Path.of(address).normalize().toString(), null, null, null, null, keep(yaml));
        }
        Matcher bucket = BUCKET.matcher(address);
        if (!bucket.matches() || !hasServer(bucket.group(1))) {
            throw yaml.mistake(
                    "address", "must be https://HOST/BUCKET, perhaps with a path, or the absolute path of a folder");
        }
        String region = yaml.value("region").orElse("us-east-1");
        if (!region.matches("[\\w-]{1,64}")) {
            throw yaml.mistake("region", "must be the name of the bucket's region, for example eu-central-1");
        }
        return new CopyPlace(
                bucket.group(1),
                region,
                key(yaml, "accessKey"),
                key(yaml, "secretKey"),
                yaml.certificate(),
                keep(yaml));
    }

    public boolean isFolder() {
        return address.startsWith("/");
    }

    public CopyPlace with(CopyLimits other) {
        return new CopyPlace(address, region, accessKey, secretKey, certificate, keep, other);
    }

    /** Whether requests leave this host without TLS. */
    public boolean isUnencrypted() {
        return address.matches("(?i)http://(?!(?:localhost|127(?:\\.\\d+){3}|\\[::1])[:/]).*");
    }

    @Override
    public String toString() {
        return address;
    }

    private static boolean hasServer(String address) {
        try {
            URI uri = new URI(address);
            return uri.getHost() != null && uri.getPort() <= 65_535;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    private static String key(TargetYaml yaml, String field) throws BackupException {
        String key = yaml.value(field)
                .orElseThrow(() -> yaml.mistake(field, "is missing. The bucket's provider gives you one"));
        if (!key.matches("[ -~]+")) {
            throw yaml.mistake(field, "must be one line of ASCII characters");
        }
        return key;
    }

    private static Duration keep(TargetYaml yaml) throws BackupException {
        String text = yaml.value("keep").orElse("30d").toLowerCase(Locale.ROOT);
        Matcher days = DAYS.matcher(text);
        return (days.matches() ? Optional.of(Duration.ofDays(Long.parseLong(days.group(1)))) : DurationText.parse(text))
                .filter(keep -> keep.toSeconds() > 0 && keep.compareTo(LONGEST_KEEP) <= 0)
                .orElseThrow(() -> yaml.mistake("keep", "must be a time of at most 366 days, for example 30d"));
    }
}
