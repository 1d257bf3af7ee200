package dev.holdfast.backup.remote;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.HttpRequests.Request;
import dev.holdfast.cluster.security.Pem;
import dev.holdfast.cluster.security.TrustedCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** A target behind restic's REST protocol. As restic is run, it uses no proxy. */
final class ServerStore implements TargetStore {

    private record Answer(String method, int status, byte[] body) {}

    private static final Duration SMALL_REQUEST = Duration.ofSeconds(30);
    /** Some 2.8 million files, which hold 45 TB. */
    private static final int MOST_LIST_BYTES = 256 << 20;

    private static final int LONGEST_DETAIL = 200;
    private static final byte[] NOTHING = {};
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(1024)
                    .maxNameLength(1024)
                    .build())
            .build();

    private final Target target;
    private final TargetTrouble trouble;
    private final HttpRequests server;

    ServerStore(Target target, TargetAddress address) throws BackupException {
        this.target = target;
        this.trouble = new TargetTrouble(target);
        try {
            server = new HttpRequests(address, address.place().startsWith("https:") ? trust(target) : null);
        } catch (GeneralSecurityException | IOException unusable) {
            throw trouble.badCertificate();
        }
    }

    private static SSLContext trust(Target target) throws GeneralSecurityException, IOException {
        return target.certificate() == null
                ? SSLContext.getDefault()
                : TrustedCertificates.only(Pem.certificates(target.certificate()));
    }

    @Override
    public Optional<byte[]> read(String path) throws BackupException, InterruptedException {
        Answer answer = askBriefly("GET", path, NOTHING);
        return answer.status() == 404 ? Optional.empty() : Optional.of(accepted(answer));
    }

    @Override
    public void list(String repository, String type, ObjLongConsumer<String> each)
            throws BackupException, InterruptedException {
        ask(
                new Request(
                        "GET",
                        repository + "/" + type + "/",
                        NOTHING,
                        MOST_LIST_BYTES,
                        target.options().silence()),
                (status, list) -> {
                    if (status != 404) {
                        accepted(new Answer("GET", status, NOTHING));
                        readList(list, each);
                    }
                    return null;
                });
    }

    private void readList(InputStream list, ObjLongConsumer<String> each) throws IOException, BackupException {
        try (JsonParser json = JSON.createParser(list)) {
            JsonToken first = json.nextToken();
            if (first == null || first == JsonToken.VALUE_NULL) {
                return;
            }
            while (first == JsonToken.START_ARRAY && json.nextToken() == JsonToken.START_OBJECT) {
                String name = "";
                long size = 0;
                for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
                    json.nextToken();
                    name = field.equals("name") ? json.getValueAsString("") : name;
                    size = field.equals("size") ? json.getValueAsLong() : size;
                    json.skipChildren();
                }
                each.accept(name, size);
            }
            if (json.currentToken() != JsonToken.END_ARRAY) {
                throw notForRestic();
            }
        } catch (JsonProcessingException notJson) {
            throw notForRestic();
        }
    }

    private BackupException notForRestic() {
        return trouble.unreachable("it does not answer as a server for restic does");
    }

    @Override
    public void makeFolders(String repository) throws BackupException, InterruptedException {
        accepted(askBriefly("POST", repository + "/?create=true", NOTHING));
    }

    @Override
    public void add(String path, byte[] content) throws BackupException, InterruptedException {
        if (read(path).isEmpty()) {
            Answer answer = askBriefly("POST", path, content);
            // The server refuses to overwrite what another node has added meanwhile.
            if (answer.status() != 403 || read(path).isEmpty()) {
                accepted(answer);
            }
        }
    }

    @Override
    public void deleteLock(String repository, String id) throws BackupException, InterruptedException {
        Answer answer = askBriefly("DELETE", repository + "/locks/" + id, NOTHING);
        if (answer.status() != 404) {
            accepted(answer);
        }
    }

    /** Asks to delete a snapshot that cannot exist. An append-only server refuses before it looks for the file. */
    boolean refusesDeletion() throws BackupException, InterruptedException {
        Answer answer = askBriefly("DELETE", Catalogue.NAME + "/snapshots/" + "0".repeat(64), NOTHING);
        if (answer.status() == 403) {
            return true;
        }
        if (answer.status() != 404) {
            accepted(answer);
        }
        return false;
    }

    private Answer askBriefly(String method, String path, byte[] body) throws BackupException, InterruptedException {
        Duration limit = Collections.min(List.of(SMALL_REQUEST, target.options().silence()));
        return ask(
                new Request(method, path, body, MOST_BYTES, limit),
                (status, answer) -> new Answer(method, status, status == 200 ? answer.readAllBytes() : NOTHING));
    }

    private <T> T ask(Request request, HttpRequests.Reader<T> reader) throws BackupException, InterruptedException {
        try {
            return server.ask(request, reader);
        } catch (SocketTimeoutException silent) {
            throw trouble.silent(request.limit());
        } catch (UnknownHostException unknown) {
            throw trouble.unreachable("its name is unknown");
        } catch (IOException failed) {
            throw explained(failed);
        }
    }

    private byte[] accepted(Answer answer) throws BackupException {
        int status = answer.status();
        return switch (status) {
            case 200, 204 -> answer.body();
            case 401, 403 -> throw trouble.loginRefused();
            case 507 -> throw trouble.full();
            default ->
                throw status == 500 && answer.method().equals("POST")
                        ? trouble.cannotStore()
                        : trouble.unreachable(
                                "it answers HTTP " + status + (status == 400 ? ", perhaps it expects https" : ""));
        };
    }

    private BackupException explained(IOException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return trouble.badCertificate();
            }
        }
        String message = Objects.requireNonNullElse(failure.getMessage(), "the connection failed");
        if (failure instanceof ConnectException && message.contains("refused")) {
            return trouble.refused();
        }
        String detail = target.scrubbed(message).replaceAll("\\p{Cc}", " ");
        detail = detail.substring(0, Math.min(detail.length(), LONGEST_DETAIL));
        return trouble.unreachable(
                failure instanceof SSLException ? "TLS failed, perhaps it expects http: " + detail : detail);
    }
}
