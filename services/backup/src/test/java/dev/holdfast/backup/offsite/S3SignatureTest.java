package dev.holdfast.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.remote.CopyPlace;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The key and the signatures are the examples in Amazon's manual of S3. Nothing is sent. */
class S3SignatureTest {

    private static final S3Signature EXAMPLE = new S3Signature(new CopyPlace(
            "", "us-east-1", "AKIAIOSFODNN7EXAMPLE", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY", null, Duration.ZERO));

    @Test
    void itSignsAsAmazonsExamples() {
        assertThat(signed("/?" + S3Signature.query(Map.of("prefix", "J", "max-keys", "2")), Map.of()))
                .isEqualTo("AWS4-HMAC-SHA256 Credential=AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws4_request,"
                        + "SignedHeaders=host;x-amz-content-sha256;x-amz-date,"
                        + "Signature=34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7");
        assertThat(signed("/?" + S3Signature.query(Map.of("lifecycle", "")), Map.of()))
                .endsWith("fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543");
        assertThat(signed("/test.txt", Map.of("range", "bytes=0-9")))
                .endsWith("f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41");
    }

    @Test
    void aQueryEscapesAllButUnreservedCharacters() {
        assertThat(S3Signature.query(Map.of("versionId", "a b+c/*~._-"))).isEqualTo("versionId=a%20b%2Bc%2F%2A~._-");
    }

    private static String signed(String path, Map<String, String> headers) {
        URI uri = URI.create("https://examplebucket.s3.amazonaws.com" + path);
        return EXAMPLE.signed("GET", uri, headers, Content.NONE.sha256(), Instant.parse("2013-05-24T00:00:00Z"))
                .get("authorization");
    }
}
