package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.backup.remote.LimitedAnswer;
import dev.holdfast.cluster.security.Pem;
import dev.holdfast.cluster.security.TrustedCertificates;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.jspecify.annotations.NullMarked;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.Abortable;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;

/** The S3 client for a copy's file. It takes no key, region, address or proxy from anywhere else, and follows no redirect. */
@NullMarked
final class S3Connection implements AutoCloseable {

    /** So many of the longest names, escaped, fit in a page. */
    static final int VERSIONS_IN_A_PAGE = 250;

    private static final int MOST_PAGE_BYTES = 1 << 20;
    private static final int MOST_ANSWER_BYTES = 64 << 10;
    private static final Duration SMALL_REQUEST = Duration.ofMinutes(1);
    private static final long LEAST_BYTES_A_SECOND = 16 * 1024;
    private static final int LEAST_ATTEMPTS = 4;
    private static final Duration FIRST_DELAY = Duration.ofMillis(250);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(1);
    private static final Duration DELAY_WITH_WARNING = Duration.ofSeconds(8);

    private final URI server;
    private final Duration retryFor;
    private final Consumer<String> warnings;
    private final S3Client s3;
    /** Once one request has used up its retries, the others get none. */
    private volatile boolean hasGivenUp;

    S3Connection(CopyPlace place, Consumer<String> warnings) throws IOException {
        URI address = URI.create(place.address());
        this.server = URI.create(address.getScheme().toLowerCase(Locale.ROOT) + "://" + address.getRawAuthority());
        this.retryFor = place.limits().retryFor();
        this.warnings = warnings;
        this.s3 = S3Client.builder()
                .endpointOverride(server)
                .region(Region.of(place.region()))
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(place.accessKey(), place.secretKey())))
                // The mode "auto", which the environment could choose, asks the instance metadata service.
                .defaultsMode(DefaultsMode.STANDARD)
                .dualstackEnabled(false)
                .fipsEnabled(false)
                .forcePathStyle(true)
                .disableS3ExpressSessionAuth(true)
                // Every provider takes a plain body with Content-MD5. Not all take Amazon's newer checksums.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .addPlugin(LegacyMd5Plugin.create())
                .serviceConfiguration(options -> options.chunkedEncodingEnabled(false))
                .overrideConfiguration(options -> options.defaultProfileFile(
                                ProfileFile.aggregator().build())
                        .retryStrategy(AwsRetryStrategy.doNotRetry())
                        .apiCallAttemptTimeout(SMALL_REQUEST)
                        .addExecutionInterceptor(new AnswerLimit()))
                .httpClientBuilder(Apache5HttpClient.builder()
                        .connectionTimeout(Duration.ofSeconds(15))
                        .socketTimeout(Duration.ofMinutes(2))
                        .tlsSocketStrategy(
                                new DefaultClientTlsStrategy(trust(place), HostnameVerificationPolicy.BUILTIN, null))
                        .proxyConfiguration(ProxyConfiguration.builder()
                                .useSystemPropertyValues(false)
                                .useEnvironmentVariableValues(false)
                                .build()))
                .build();
    }

    /** The time limit of one attempt to send or fetch so much. */
    static Duration timeFor(long bytes) {
        return SMALL_REQUEST.plusSeconds(bytes / LEAST_BYTES_A_SECOND);
    }

    /**
     * Repeats the request after temporary errors. The library's own retries count attempts, and leave out a broken download.
     *
     * @param doing as {@code list its files}
     */
    <T> T call(String doing, Function<S3Client, T> request) throws IOException {
        long firstFailureNanos = 0;
        Duration delay = FIRST_DELAY;
        for (int attempt = 1; ; attempt++) {
            try {
                return request.apply(s3);
            } catch (SdkException failed) {
                S3Failure failure = S3Failure.of(server, doing, failed);
                if (!failure.isTemporary() || hasGivenUp) {
                    throw failure;
                }
                firstFailureNanos = attempt == 1 ? System.nanoTime() : firstFailureNanos;
                if (attempt >= LEAST_ATTEMPTS && System.nanoTime() - firstFailureNanos >= retryFor.toNanos()) {
                    hasGivenUp = true;
                    throw failure;
                }
                if (delay.equals(DELAY_WITH_WARNING)) {
                    warnings.accept("Warning: " + failure.getMessage() + ". Trying again.");
                }
                sleep(delay);
                delay = delay.multipliedBy(2).compareTo(LONGEST_DELAY) < 0 ? delay.multipliedBy(2) : LONGEST_DELAY;
            }
        }
    }

    @Override
    public void close() {
        s3.close();
    }

    private static void sleep(Duration delay) throws InterruptedIOException {
        try {
            Thread.sleep(delay);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("it was interrupted");
        }
    }

    private static SSLContext trust(CopyPlace place) throws IOException {
        try {
            return place.certificate() == null
                    ? SSLContext.getDefault()
                    : TrustedCertificates.only(Pem.certificates(place.certificate()));
        } catch (GeneralSecurityException unusable) {
            throw new IOException("the certificate in the copy's file cannot be used", unusable);
        }
    }

    /** The library reads each answer into memory, except a file's content. */
    private static final class AnswerLimit implements ExecutionInterceptor {

        @Override
        public Optional<InputStream> modifyHttpResponseContent(
                Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
            boolean isGood = context.httpResponse().isSuccessful();
            if (isGood && context.request() instanceof GetObjectRequest) {
                return context.responseBody();
            }
            int most = isGood && context.request() instanceof ListObjectVersionsRequest
                    ? MOST_PAGE_BYTES
                    : MOST_ANSWER_BYTES;
            return context.responseBody().map(body -> read(body, most));
        }

        private static InputStream read(InputStream body, int most) {
            try {
                return new ByteArrayInputStream(new LimitedAnswer(body, most).readAllBytes());
            } catch (IOException failed) {
                if (body instanceof Abortable connection) {
                    connection.abort();
                }
                throw SdkException.create(failed.getMessage(), failed);
            }
        }
    }
}
