package dev.holdfast.backup.offsite;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** What an S3 server has answered. The body is empty if it went into a file. */
record S3Answer(int status, HttpHeaders headers, byte[] body) {

    private static final int LONGEST_MESSAGE = 200;

    boolean isGood() {
        return status / 100 == 2;
    }

    /** The server may take the same request later. */
    boolean isPassing() {
        return status == 429 || status >= 500 && status != 501 && status != 507;
    }

    /** A bucket without versions calls its only one so. */
    String version() {
        return headers.firstValue("x-amz-version-id").orElse("null");
    }

    /** @param doing as {@code list its files} */
    S3Answer require(String doing) throws IOException {
        if (isGood()) {
            return this;
        }
        String code = "HTTP " + status;
        String message = "";
        try {
            Element error = xml();
            code = text(error, "Code").orElse(code);
            message = text(error, "Message").orElse("");
        } catch (IOException notS3) {
            // The status is all that it says.
        }
        String said = (code + " " + message).strip().replaceAll("\\p{Cc}", " ");
        throw new IOException("the bucket refuses to " + doing + " ("
                + said.substring(0, Math.min(said.length(), LONGEST_MESSAGE)) + "). " + remedy(code, message));
    }

    Element xml() throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            return parser.parse(new ByteArrayInputStream(body)).getDocumentElement();
        } catch (ParserConfigurationException | SAXException malformed) {
            throw notS3();
        }
    }

    static IOException notS3() {
        return new IOException("the server does not answer as S3 does. Check the address");
    }

    static List<Element> children(Element parent, String name) {
        List<Element> found = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && child.getTagName().equals(name)) {
                found.add(child);
            }
        }
        return found;
    }

    static Optional<String> text(Element parent, String name) {
        return children(parent, name).stream()
                .findFirst()
                .map(Element::getTextContent)
                .filter(text -> !text.isEmpty());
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
