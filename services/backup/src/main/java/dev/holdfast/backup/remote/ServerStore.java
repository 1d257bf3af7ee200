package dev.holdfast.backup.remote;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.backup.BackupException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** A target behind restic's REST protocol. As restic is run, it uses no proxy. */
final class ServerStore implements TargetStore {

    private static final Duration SMALL_REQUEST = Duration.ofSeconds(30);
    private static final int MOST_LIST_BYTES = 32 << 20;
    private static final String WITH_SIZES = "application/vnd.x.restic.rest.v2";

    private final Target target;
    private final TargetAddress address;
    private final TargetTrouble trouble;
    private final HttpClient client;

    ServerStore(Target target, TargetAddress address) throws BackupException {
        this.target = target;
        this.address = address;
        this.trouble = new TargetTrouble(target);
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY);
        try {
            client = (target.certificate() == null ? builder : builder.sslContext(Certificates.trusting(target.certificate()))).build();
        } catch (GeneralSecurityException | IOException unusable) {
            throw trouble.badCertificate();
        }
    }

    @Override
    public Optional<byte[]> read(String path) throws BackupException, InterruptedException {
        HttpResponse<byte[]> answer = askBriefly("GET", path, new byte[0]);
        return answer.statusCode() == 404 ? Optional.empty() : Optional.of(accepted(answer));
    }

    @Override
    public Map<String, Long> list(String repository, String type) throws BackupException, InterruptedException {
        HttpRequest.Builder request = request(repository + "/" + type + "/").header("Accept", WITH_SIZES);
        HttpResponse<byte[]> answer = ask(request, MOST_LIST_BYTES, target.options().silence());
        Map<String, Long> sizes = new HashMap<>();
        try {
            if (answer.statusCode() != 404) {
                new ObjectMapper()
                        .readTree(accepted(answer))
                        .forEach(file -> sizes.put(file.path("name").asText(), file.path("size").asLong()));
            }
            return sizes;
        } catch (IOException notJson) {
            throw trouble.unreachable("it does not answer as a server for restic does");
        }
    }

    @Override
    public void makeFolders(String repository) throws BackupException, InterruptedException {
        accepted(askBriefly("POST", repository + "/?create=true", new byte[0]));
    }

    @Override
    public void add(String path, byte[] content) throws BackupException, InterruptedException {
        if (read(path).isEmpty()) {
            HttpResponse<byte[]> answer = askBriefly("POST", path, content);
            // The server refuses to overwrite what another node has added meanwhile.
            if (answer.statusCode() != 403 || read(path).isEmpty()) {
                accepted(answer);
            }
        }
    }

    /** Asks to delete a snapshot that cannot exist. An append-only server refuses before it looks for the file. */
    boolean refusesDeletion() throws BackupException, InterruptedException {
        HttpResponse<byte[]> answer = askBriefly("DELETE", Catalogue.NAME + "/snapshots/" + "0".repeat(64), new byte[0]);
        if (answer.statusCode() == 403) {
            return true;
        }
        if (answer.statusCode() != 404) {
            accepted(answer);
        }
        return false;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address.place() + "/" + path));
        address.basicLogin().ifPresent(login -> request.header("Authorization", "Basic " + login));
        return request;
    }

    private HttpResponse<byte[]> askBriefly(String method, String path, byte[] body) throws BackupException, InterruptedException {
        Duration limit = Collections.min(List.of(SMALL_REQUEST, target.options().silence()));
        return ask(request(path).method(method, HttpRequest.BodyPublishers.ofByteArray(body)), MOST_BYTES, limit);
    }

    /** The limit is on the whole exchange: a request's own timeout ends when the headers have come. */
    private HttpResponse<byte[]> ask(HttpRequest.Builder request, int mostBytes, Duration limit)
            throws BackupException, InterruptedException {
        Future<HttpResponse<byte[]>> answer =
                client.sendAsync(request.build(), HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), mostBytes));
        try {
            return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException silent) {
            throw trouble.silent(limit);
        } catch (ExecutionException failed) {
            throw explained(failed.getCause());
        } finally {
            answer.cancel(true);
        }
    }

    private byte[] accepted(HttpResponse<byte[]> answer) throws BackupException {
        int status = answer.statusCode();
        return switch (status) {
            case 200, 204 -> answer.body();
            case 401, 403 -> throw trouble.loginRefused();
            case 507 -> throw trouble.full();
            default ->
                throw status == 500 && answer.request().method().equals("POST")
                        ? trouble.cannotStore()
                        : trouble.unreachable("it answers HTTP " + status + (status == 400 ? ", perhaps it expects https" : ""));
        };
    }

    private BackupException explained(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return trouble.badCertificate();
            }
            if (cause instanceof UnresolvedAddressException) {
                return trouble.unreachable("its name is unknown");
            }
        }
        String detail = target.scrubbed(Objects.requireNonNullElse(failure.getMessage(), "the connection failed"));
        if (failure instanceof ConnectException && (failure.getMessage() == null || detail.contains("refused"))) {
            return trouble.refused();
        }
        return trouble.unreachable(failure instanceof SSLException ? "TLS failed, perhaps it expects http: " + detail : detail);
    }
}
