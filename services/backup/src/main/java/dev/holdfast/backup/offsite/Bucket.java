package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.CopyPlace;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.w3c.dom.Element;

/** A copy in an S3 bucket. Its locks are in compliance mode, which no key and no account can lift. */
final class Bucket implements CopyStore {

    private static final String MODE = "COMPLIANCE";

    private final String address;
    private final String bucket;
    /** Empty, or with a slash at its end. */
    private final String prefix;

    private final S3Client s3;

    Bucket(CopyPlace place) throws IOException {
        String[] parts = (URI.create(place.address()).getPath() + "/").split("/", 3);
        this.address = place.address();
        this.bucket = "/" + parts[1];
        this.prefix = parts[2];
        this.s3 = new S3Client(place);
    }

    @Override
    public String identity() {
        return address;
    }

    @Override
    public void scan(String start, Visitor visitor) throws IOException {
        // Without that encoding, one name with a control character would make the whole list unreadable.
        Map<String, String> query =
                new HashMap<>(Map.of("versions", "", "encoding-type", "url", "prefix", prefix + start));
        while (true) {
            Element page = s3.send(new S3Client.Request("GET", bucket, query, Map.of(), Content.NONE))
                    .require("list its files")
                    .xml();
            if (!page.getTagName().equals("ListVersionsResult")) {
                throw S3Answer.notS3();
            }
            read(page, visitor);
            if (!S3Answer.text(page, "IsTruncated").orElse("").equals("true")) {
                return;
            }
            Map<String, String> before = Map.copyOf(query);
            query.put("key-marker", decoded(S3Answer.text(page, "NextKeyMarker").orElseThrow(S3Answer::notS3)));
            query.compute(
                    "version-id-marker",
                    (_, _) -> S3Answer.text(page, "NextVersionIdMarker").orElse(null));
            if (query.equals(before)) {
                throw S3Answer.notS3();
            }
        }
    }

    /** The ETag proves nothing: MinIO lets the writer choose it. */
    @Override
    public Optional<String> sha256(Stored stored) throws IOException {
        Path file = Files.createTempFile("holdfast-copy", null);
        try {
            return download(stored, file) ? Optional.of(Content.of(file).sha256()) : Optional.empty();
        } finally {
            Files.delete(file);
        }
    }

    /** Asks the bucket to list the file with that time, as MinIO does for any key. */
    String putBackdated(String path, Content content, Instant at) throws IOException {
        Map<String, String> time = Map.of("x-minio-source-mtime", at.toString());
        return s3.send(new S3Client.Request("PUT", object(path), Map.of(), time, content))
                .require("store a file")
                .version();
    }

    /** @param lockedUntil null for no lock of its own */
    @Override
    public String put(String path, Content content, Instant lockedUntil) throws IOException {
        Map<String, String> lock = lockedUntil == null
                ? Map.of()
                : Map.of("x-amz-object-lock-mode", MODE, "x-amz-object-lock-retain-until-date", lockedUntil.toString());
        return s3.send(new S3Client.Request("PUT", object(path), Map.of(), lock, content))
                .require("store a locked file")
                .version();
    }

    @Override
    public boolean lock(String path, String version, Instant until) throws IOException {
        S3Answer answer = setLock(path, version, until);
        return answer.status() != 404
                && (answer.isGood()
                        || isLocked(path, version, until)
                        || answer.require("extend a lock").isGood());
    }

    /** A bucket refuses a time before the present lock's end. */
    S3Answer setLock(String path, String version, Instant until) throws IOException {
        Content retention = Content.of("<Retention xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"><Mode>" + MODE
                + "</Mode><RetainUntilDate>" + until + "</RetainUntilDate></Retention>");
        return s3.send(new S3Client.Request("PUT", object(path), retentionOf(version), Map.of(), retention));
    }

    /** Whether the bucket says that it is locked in compliance mode, at least until then. */
    boolean isLocked(String path, String version, Instant until) throws IOException {
        S3Answer answer =
                s3.send(new S3Client.Request("GET", object(path), retentionOf(version), Map.of(), Content.NONE));
        if (answer.status() == 400 || answer.status() == 404) {
            return false;
        }
        Element lock = answer.require("show a lock").xml();
        return S3Answer.text(lock, "Mode").orElse("").equals(MODE)
                && !time(lock, "RetainUntilDate").isBefore(until);
    }

    /** Amazon refuses with 403, and MinIO with 400. */
    @Override
    public boolean delete(String path, String version) throws IOException {
        S3Answer answer = s3.send(request("DELETE", path, version, Map.of()));
        if (answer.isPassing()) {
            answer.require("delete a file");
        }
        return answer.isGood() || answer.status() == 404;
    }

    @Override
    public boolean download(Stored stored, Path file) throws IOException {
        S3Answer answer = s3.download(request("GET", stored.path(), stored.version(), Map.of()), file, stored.size());
        return answer.status() != 404 && answer.require("send " + stored.path()).isGood();
    }

    @Override
    public byte[] start(Stored stored, int bytes) throws IOException {
        if (stored.size() == 0) {
            return new byte[0];
        }
        S3Answer answer =
                s3.send(request("GET", stored.path(), stored.version(), Map.of("range", "bytes=0-" + (bytes - 1))));
        return answer.status() == 404
                ? new byte[0]
                : answer.require("send " + stored.path()).body();
    }

    @Override
    public void close() {
        s3.close();
    }

    private void read(Element page, Visitor visitor) throws IOException {
        for (String kind : List.of("Version", "DeleteMarker")) {
            for (Element each : S3Answer.children(page, kind)) {
                String key = decoded(S3Answer.text(each, "Key").orElse(""));
                String size = S3Answer.text(each, "Size")
                        .filter(digits -> digits.matches("\\d{1,18}"))
                        .orElse("0");
                if (key.startsWith(prefix) && Layout.has(key.substring(prefix.length()))) {
                    visitor.visit(new Stored(
                            key.substring(prefix.length()),
                            S3Answer.text(each, "VersionId").orElse("null"),
                            Long.parseLong(size),
                            time(each, "LastModified"),
                            kind.equals("DeleteMarker")));
                }
            }
        }
    }

    private static String decoded(String key) {
        try {
            return URLDecoder.decode(key, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return key;
        }
    }

    private static Instant time(Element parent, String name) throws IOException {
        try {
            return Instant.parse(S3Answer.text(parent, name).orElse(""));
        } catch (DateTimeException malformed) {
            throw S3Answer.notS3();
        }
    }

    private S3Client.Request request(String method, String path, String version, Map<String, String> headers) {
        return new S3Client.Request(method, object(path), Map.of("versionId", version), headers, Content.NONE);
    }

    private static Map<String, String> retentionOf(String version) {
        return Map.of("retention", "", "versionId", version);
    }

    private String object(String path) {
        return bucket + "/" + prefix + path;
    }
}
