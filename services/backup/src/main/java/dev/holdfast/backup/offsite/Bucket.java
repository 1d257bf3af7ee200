package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.backup.remote.LimitedAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRetention;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.utils.IoUtils;

/** A copy in an S3 bucket. Its locks are in compliance mode, which no key and no account can lift. */
final class Bucket implements CopyStore {

    /** Takes a file's content while it arrives. */
    private interface Reader<T> {
        T read(InputStream content) throws IOException;
    }

    /** A longer id would break the limit on the memory for a file. */
    private static final Pattern VERSION = Pattern.compile("[!-~]{1,256}");

    private final String address;
    private final String bucket;
    /** Empty, or with a slash at its end. */
    private final String prefix;

    private final S3Connection connection;

    Bucket(CopyPlace place) throws IOException {
        this(place, _ -> {});
    }

    Bucket(CopyPlace place, Consumer<String> warnings) throws IOException {
        String[] parts = (URI.create(place.address()).getPath() + "/").split("/", 3);
        this.address = place.address();
        this.bucket = parts[1];
        this.prefix = parts[2];
        this.connection = new S3Connection(place, warnings);
    }

    @Override
    public String identity() {
        return address;
    }

    @Override
    public void scan(String start, Visitor visitor) throws IOException {
        ListObjectVersionsRequest next = ListObjectVersionsRequest.builder()
                .bucket(bucket)
                .prefix(prefix + start)
                .maxKeys(S3Connection.VERSIONS_IN_A_PAGE)
                // Without it, one name with a control character would make the whole list unreadable.
                .encodingType(EncodingType.URL)
                .build();
        while (true) {
            ListObjectVersionsRequest request = next;
            ListObjectVersionsResponse page = connection.call("list its files", s3 -> s3.listObjectVersions(request));
            if (page.isTruncated() == null) {
                throw S3Failure.notS3();
            }
            for (ObjectVersion each : page.versions()) {
                long size = Objects.requireNonNullElse(each.size(), 0L);
                visit(each.key(), each.versionId(), size, each.lastModified(), false, visitor);
            }
            for (DeleteMarkerEntry each : page.deleteMarkers()) {
                visit(each.key(), each.versionId(), 0, each.lastModified(), true, visitor);
            }
            if (!page.isTruncated()) {
                return;
            }
            next = request.toBuilder()
                    .keyMarker(page.nextKeyMarker())
                    .versionIdMarker("".equals(page.nextVersionIdMarker()) ? null : page.nextVersionIdMarker())
                    .build();
            if (next.keyMarker() == null || next.equals(request)) {
                throw S3Failure.notS3();
            }
        }
    }

    /** The ETag proves nothing: MinIO lets the writer choose it. */
    @Override
    public Optional<String> sha256(Stored stored) throws IOException {
        return get(stored, null, Content::sha256Of);
    }

    /** @param lockedUntil null for no lock of its own */
    @Override
    public String put(String path, Content content, Instant lockedUntil) throws IOException {
        PutObjectRequest.Builder request = upload(path, content);
        if (lockedUntil != null) {
            request.objectLockMode(ObjectLockMode.COMPLIANCE).objectLockRetainUntilDate(lockedUntil);
        }
        return put(request.build(), content);
    }

    /** Asks the bucket to list the file with that time, as MinIO does for any key. */
    String putBackdated(String path, Content content, Instant at) throws IOException {
        return put(
                upload(path, content)
                        .overrideConfiguration(options -> options.putHeader("x-minio-source-mtime", at.toString()))
                        .build(),
                content);
    }

    @Override
    public boolean lock(String path, String version, Instant until) throws IOException {
        Optional<S3Failure> refusal = setLock(path, version, until);
        if (refusal.isPresent() && refusal.get().status() == 404) {
            return false;
        }
        if (refusal.isPresent() && !isLocked(path, version, until)) {
            throw refusal.get();
        }
        return true;
    }

    /** Returns the refusal, if any. A bucket refuses a time before the present lock's end. */
    Optional<S3Failure> setLock(String path, String version, Instant until) throws IOException {
        try {
            connection.call(
                    "extend a lock",
                    s3 -> s3.putObjectRetention(request -> request.bucket(bucket)
                            .key(prefix + path)
                            .versionId(version)
                            .retention(lock -> lock.mode(ObjectLockRetentionMode.COMPLIANCE)
                                    .retainUntilDate(until))));
            return Optional.empty();
        } catch (S3Failure failed) {
            if (!failed.isRefusal()) {
                throw failed;
            }
            return Optional.of(failed);
        }
    }

    /** Whether the bucket says that it is locked in compliance mode, at least until then. */
    boolean isLocked(String path, String version, Instant until) throws IOException {
        try {
            ObjectLockRetention lock = connection
                    .call(
                            "show a lock",
                            s3 -> s3.getObjectRetention(request ->
                                    request.bucket(bucket).key(prefix + path).versionId(version)))
                    .retention();
            return lock != null
                    && lock.mode() == ObjectLockRetentionMode.COMPLIANCE
                    && lock.retainUntilDate() != null
                    && !lock.retainUntilDate().isBefore(until);
        } catch (S3Failure failed) {
            if (failed.status() != 400 && failed.status() != 404) {
                throw failed;
            }
            return false;
        }
    }

    /** Amazon refuses with 403, and MinIO with 400. */
    @Override
    public boolean delete(String path, String version) throws IOException {
        try {
            connection.call(
                    "delete a file",
                    s3 -> s3.deleteObject(
                            request -> request.bucket(bucket).key(prefix + path).versionId(version)));
            return true;
        } catch (S3Failure failed) {
            if (!failed.isRefusal()) {
                throw failed;
            }
            return failed.status() == 404;
        }
    }

    @Override
    public boolean download(Stored stored, Path file) throws IOException {
        return get(stored, null, content -> write(content, file)).isPresent();
    }

    @Override
    public byte[] start(Stored stored, int bytes) throws IOException {
        return stored.size() == 0
                ? new byte[0]
                : get(stored, "bytes=0-" + (bytes - 1), content -> content.readNBytes(bytes))
                        .orElse(new byte[0]);
    }

    @Override
    public void close() {
        connection.close();
    }

    private void visit(String key, String version, long size, Instant at, boolean isMarker, Visitor visitor)
            throws IOException {
        if (key == null || at == null) {
            throw S3Failure.notS3();
        }
        String id = versionOrDefault(version);
        if (key.startsWith(prefix)
                && Layout.has(key.substring(prefix.length()))
                && VERSION.matcher(id).matches()) {
            visitor.visit(new Stored(key.substring(prefix.length()), id, size, at, isMarker));
        }
    }

    /** A bucket without versions calls its only one so. */
    private static String versionOrDefault(String version) {
        return version == null || version.isEmpty() ? "null" : version;
    }

    private PutObjectRequest.Builder upload(String path, Content content) {
        return PutObjectRequest.builder()
                .bucket(bucket)
                .key(prefix + path)
                .contentMD5(Base64.getEncoder().encodeToString(HexFormat.of().parseHex(content.md5())))
                .overrideConfiguration(options -> options.apiCallAttemptTimeout(S3Connection.timeFor(content.size())));
    }

    private String put(PutObjectRequest request, Content content) throws IOException {
        String version = versionOrDefault(connection.call("store a file", s3 -> {
            // The library reads the content once or twice, and closes it only in some cases.
            List<InputStream> opened = new ArrayList<>();
            try {
                return s3.putObject(
                                request,
                                RequestBody.fromContentProvider(
                                        () -> open(content, opened), content.size(), "application/octet-stream"))
                        .versionId();
            } finally {
                opened.forEach(each -> IoUtils.closeQuietlyV2(each, null));
            }
        }));
        if (!VERSION.matcher(version).matches()) {
            throw S3Failure.notS3();
        }
        return version;
    }

    private static InputStream open(Content content, List<InputStream> opened) {
        try {
            opened.add(content.source().open());
            return opened.getLast();
        } catch (IOException gone) {
            throw SdkException.create(gone.getMessage(), gone);
        }
    }

    /** Empty if it is gone. The range is null for all of it. */
    private <T> Optional<T> get(Stored stored, String range, Reader<T> reader) throws IOException {
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(bucket)
                .key(prefix + stored.path())
                .versionId(stored.version())
                .range(range)
                .overrideConfiguration(options -> options.apiCallAttemptTimeout(S3Connection.timeFor(stored.size())))
                .build();
        try {
            return Optional.of(connection.call(
                    "send " + stored.path(),
                    s3 -> s3.getObject(request, (_, content) -> {
                        boolean isRead = false;
                        try {
                            T result = reader.read(new LimitedAnswer(content, stored.size()));
                            isRead = content.read() < 0;
                            return result;
                        } finally {
                            if (!isRead) {
                                content.abort();
                            }
                        }
                    })));
        } catch (S3Failure failed) {
            if (failed.status() != 404) {
                throw failed;
            }
            return Optional.empty();
        }
    }

    /** A full disk must not pass for a broken line, which is tried again. */
    private static Path write(InputStream content, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] buffer = new byte[64 * 1024];
            for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
                try {
                    out.write(buffer, 0, count);
                } catch (IOException failed) {
                    throw new FileSystemException(file.toString(), null, failed.getMessage());
                }
            }
        }
        return file;
    }
}
