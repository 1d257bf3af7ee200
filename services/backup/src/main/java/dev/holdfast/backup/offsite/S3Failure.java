package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.LimitedAnswer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;

/** A request to a bucket has failed. The message has the cause and the remedy. */
@NullMarked
final class S3Failure extends IOException {

    private static final int LONGEST_QUOTE = 200;

    private final int status;
    private final boolean isTemporary;

    private S3Failure(String message, int status, boolean isTemporary) {
        super(message);
        this.status = status;
        this.isTemporary = isTemporary;
    }

    /** @throws FileSystemException if a file of this host is the cause */
    static S3Failure of(URI server, String doing, SdkException failed) throws FileSystemException {
        if (failed instanceof AwsServiceException refusal && refusal.statusCode() >= 300) {
            return refused(doing, refusal);
        }
        Optional<FileSystemException> local = cause(failed, FileSystemException.class);
        if (local.isPresent()) {
            throw local.get();
        }
        if (failed instanceof ApiCallAttemptTimeoutException) {
            return new S3Failure(server + " did not finish a request in time. Check the line", 0, true);
        }
        return cause(failed, IOException.class)
                .map(cause -> broken(server, cause))
                .orElseGet(S3Failure::notS3);
    }

    static S3Failure notS3() {
        return new S3Failure("the server does not answer as S3 does. Check the address", 0, false);
    }

    /** Of HTTP; 0 if the bucket gave no answer. */
    int status() {
        return status;
    }

    /** The server may take the same request later. */
    boolean isTemporary() {
        return isTemporary;
    }

    /** The bucket has answered with a lasting no. */
    boolean isRefusal() {
        return status > 0 && !isTemporary;
    }

    private static S3Failure refused(String doing, AwsServiceException refusal) {
        int status = refusal.statusCode();
        String code = Objects.requireNonNullElse(refusal.awsErrorDetails().errorCode(), "HTTP " + status);
        String message = Objects.requireNonNullElse(refusal.awsErrorDetails().errorMessage(), "");
        // Amazon answers a stalled upload with 400 RequestTimeout.
        boolean isTemporary = code.equals("RequestTimeout")
                || status == 408
                || status == 429
                || status >= 500 && status != 501 && status != 507;
        return new S3Failure(
                "the bucket refuses to " + doing + " (" + quote(code + " " + message) + "). " + remedy(code, message),
                status,
                isTemporary);
    }

    private static S3Failure broken(URI server, IOException cause) {
        String said = quote(cause.getMessage());
        String why = switch (cause) {
            case SSLException _ -> "cannot be reached by TLS (" + said + "). Check address and certificate";
            case ConnectException _, UnknownHostException _ ->
                "cannot be reached. Check the address, DNS and the firewall";
            default -> "did not finish a request (" + said + "). Check the line, and this host's disk";
        };
        boolean isLasting = cause instanceof LimitedAnswer.TooLargeException
                || cause(cause, CertificateException.class).isPresent();
        return new S3Failure(server + " " + why, 0, !isLasting);
    }

    private static <T> Optional<T> cause(Throwable failure, Class<T> type) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst();
    }

    private static String quote(@Nullable String said) {
        String plain = String.valueOf(said).strip().replaceAll("\\p{Cc}", " ");
        return plain.substring(0, Math.min(plain.length(), LONGEST_QUOTE));
    }

    private static String remedy(String code, String message) {
        return switch (code) {
            case "InvalidAccessKeyId", "SignatureDoesNotMatch" -> "Check accessKey and secretKey";
            case "AuthorizationHeaderMalformed", "PermanentRedirect", "TemporaryRedirect" -> "Check region and address";
            case "NoSuchBucket" -> "Make the bucket with object lock, or correct the address";
            case "RequestTimeTooSkewed" -> "Set this host's clock";
            case "AccessDenied" -> "Give the key the rights that docs/offsite-copy.md lists";
            default ->
                message.matches("(?is).*object ?lock ?configuration.*")
                        ? "Use a bucket that was made with object lock"
                        : "Check the address, and the bucket at its provider";
        };
    }
}
