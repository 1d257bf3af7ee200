package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.CopyPlace;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** AWS Signature Version 4 for S3, with the key of the copy's file and no other. */
record S3Signature(CopyPlace place) {

    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * The given headers, whose names are in lower case, with those that sign the request.
     *
     * @param uri its query is as {@link #query} makes it, and it names no default port
     */
    Map<String, String> signed(String method, URI uri, Map<String, String> given, String bodySha256, Instant now) {
        String time = TIME.format(now);
        Map<String, String> headers = new TreeMap<>(given);
        headers.putAll(Map.of("host", uri.getRawAuthority(), "x-amz-content-sha256", bodySha256, "x-amz-date", time));
        String names = String.join(";", headers.keySet());
        String request = String.join(
                "\n",
                method,
                uri.getRawPath(),
                Objects.requireNonNullElse(uri.getRawQuery(), ""),
                headers.entrySet().stream()
                        .map(header -> header.getKey() + ":" + header.getValue() + "\n")
                        .collect(Collectors.joining()),
                names,
                bodySha256);
        List<String> scope = List.of(time.substring(0, 8), place.region(), "s3", "aws4_request");
        byte[] key = ("AWS4" + place.secretKey()).getBytes(StandardCharsets.UTF_8);
        for (String part : scope) {
            key = hmac(key, part);
        }
        String scoped = String.join("/", scope);
        String signature = HexFormat.of()
                .formatHex(hmac(
                        key,
                        String.join(
                                "\n",
                                ALGORITHM,
                                time,
                                scoped,
                                Content.of(request).sha256())));
        headers.put(
                "authorization",
                ALGORITHM + " Credential=" + place.accessKey() + "/" + scoped + ",SignedHeaders=" + names
                        + ",Signature=" + signature);
        // The client writes that one itself.
        headers.remove("host");
        return headers;
    }

    /** In the order and the encoding that are signed. */
    static String query(Map<String, String> parameters) {
        return new TreeMap<>(parameters)
                .entrySet().stream()
                        .map(each -> each.getKey() + "=" + encoded(each.getValue()))
                        .collect(Collectors.joining("&"));
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException(missing);
        }
    }
}
