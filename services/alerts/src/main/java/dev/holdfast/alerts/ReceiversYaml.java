package dev.holdfast.alerts;

import dev.holdfast.alerts.Receivers.Endpoint;
import dev.holdfast.alerts.Receivers.Login;
import dev.holdfast.alerts.Receivers.Mail;
import dev.holdfast.alerts.Receivers.Security;
import dev.holdfast.core.guest.DurationText;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The fields of alerts.yaml and their rules; {@code infra/examples/alerts.yaml} explains each. */
final class ReceiversYaml {

    private static final int MOST_ADDRESSES = 20;
    private static final Duration SOONEST = Duration.ofSeconds(10);
    private static final Duration LATEST = Duration.ofHours(1);
    private static final Pattern HOST = Pattern.compile("[\\w.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]+");
    private static final Pattern ADDRESS = Pattern.compile("[\\w.!#$%&'*+/=?^`{|}~-]+@[A-Za-z0-9.-]+");
    private static final String URL_RULE = "must be a URL that begins with https:// or http:// and has no blanks";

    private final Path folder;

    private ReceiversYaml(Path folder) {
        this.folder = folder;
    }

    /**
     * Reads the text, but no file that it names.
     *
     * @param folder where relative paths begin
     * @throws UnusableReceivers with the first mistake
     */
    static Receivers parse(String text, Path folder) {
        return new ReceiversYaml(folder)
                .receivers(Section.parse(text, "email", "webhook", "console", "deadManSwitch", "noQuorumAfter"));
    }

    private Receivers receivers(Section top) {
        Optional<Mail> email = top.section(
                        "email", "host", "port", "security", "caFile", "user", "password", "passwordFile", "from", "to")
                .map(this::mail);
        Optional<Endpoint> webhook = endpoint(top, "webhook");
        if (email.isEmpty() && webhook.isEmpty()) {
            throw new UnusableReceivers("it names no receiver. Add email or webhook");
        }
        Optional<String> console = top.text("console").map(String::strip);
        if (console.isPresent() && httpUrl(console.get()).isEmpty()) {
            throw top.refusal("console", URL_RULE);
        }
        return new Receivers(email, webhook, console, endpoint(top, "deadManSwitch"), noQuorumAfter(top));
    }

    private Mail mail(Section mail) {
        String host = mail.text("host")
                .map(String::strip)
                .orElseThrow(() -> mail.refusal("host", "is missing. Add the name of the mail server"));
        if (!HOST.matcher(host).matches()) {
            throw mail.refusal(
                    "host",
                    host.replaceAll("(?s).*@", "...@"),
                    "must be only a name or an address. Use port for the port");
        }
        Optional<Integer> port = mail.text("port").map(text -> port(mail, text));
        Security security = mail.text("security")
                .map(text -> security(mail, text))
                .orElse(port.equals(Optional.of(Security.TLS.usualPort)) ? Security.TLS : Security.STARTTLS);
        return new Mail(
                host,
                port.orElse(security.usualPort),
                security,
                path(mail, "caFile"),
                login(mail),
                addresses(mail, "from", 1).getFirst(),
                addresses(mail, "to", MOST_ADDRESSES));
    }

    private static int port(Section mail, String text) {
        int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
        if (port < 1 || port > 65_535) {
            throw mail.refusal("port", text, "must be a number from 1 to 65535");
        }
        return port;
    }

    private static Security security(Section mail, String text) {
        return Stream.of(Security.values())
                .filter(each -> each.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> mail.refusal("security", text, "must be starttls, tls or none"));
    }

    private Optional<Login> login(Section mail) {
        Optional<String> user = mail.text("user");
        Optional<Secret> password = secret(mail, "password");
        if (user.isPresent() != password.isPresent()) {
            throw mail.refusal(
                    user.isEmpty() ? "user" : "password", "is missing. Give both user and password, or none");
        }
        return user.map(name -> new Login(name, password.orElseThrow()));
    }

    private static List<String> addresses(Section mail, String field, int most) {
        List<String> addresses = mail.texts(field).stream()
                .flatMap(text -> Stream.of(text.split("[,;]")))
                .map(String::strip)
                .distinct()
                .toList();
        if (addresses.isEmpty()) {
            throw mail.refusal(field, "is missing. Add an address such as nightshift@example.org");
        }
        if (addresses.size() > most) {
            throw mail.refusal(field, "has " + addresses.size() + " addresses. The limit is " + most);
        }
        for (String address : addresses) {
            if (!ADDRESS.matcher(address).matches()) {
                throw mail.refusal(field, address, "must be a plain address such as nightshift@example.org");
            }
        }
        return addresses;
    }

    private Optional<Endpoint> endpoint(Section top, String field) {
        return top.section(field, "url", "urlFile", "caFile").map(section -> {
            Secret url =
                    secret(section, "url").orElseThrow(() -> section.refusal("url", "is missing. Add url or urlFile"));
            if (url instanceof Secret.Written && httpUrl(url.value()).isEmpty()) {
                throw section.refusal("url", URL_RULE);
            }
            return new Endpoint(url, path(section, "caFile"));
        });
    }

    private Optional<Secret> secret(Section section, String field) {
        String fileField = field + "File";
        Optional<Secret> written = section.text(field).map(text -> new Secret.Written(section.full(field), text));
        Optional<Secret> inFile =
                path(section, fileField).map(file -> new Secret.InFile(section.full(fileField), file));
        if (written.isPresent() && inFile.isPresent()) {
            throw section.refusal(fileField, "is given beside " + field + ". Keep one of them");
        }
        return written.or(() -> inFile);
    }

    private Optional<Path> path(Section section, String field) {
        try {
            return section.text(field).map(folder::resolve);
        } catch (InvalidPathException invalid) {
            throw section.refusal(field, "must be the path of a file");
        }
    }

    private static Duration noQuorumAfter(Section top) {
        return top.text("noQuorumAfter")
                .map(text -> DurationText.parse(text.toLowerCase(Locale.ROOT))
                        .filter(time -> time.compareTo(SOONEST) >= 0 && time.compareTo(LATEST) <= 0)
                        .orElseThrow(
                                () -> top.refusal("noQuorumAfter", text, "must be from 10s to 1h, for example 2m")))
                .orElse(Receivers.NO_QUORUM_AFTER);
    }

    /** @throws UnusableReceivers if the secret is no URL of HTTP */
    static URI url(Secret secret) {
        return httpUrl(secret.value()).orElseThrow(() -> new UnusableReceivers(secret.field() + " " + URL_RULE));
    }

    private static Optional<URI> httpUrl(String text) {
        try {
            return Optional.of(new URI(text.strip()))
                    .filter(url -> url.getRawAuthority() != null
                            && String.valueOf(url.getScheme()).matches("(?i)https?"));
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }
}
