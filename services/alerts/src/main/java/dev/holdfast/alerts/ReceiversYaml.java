package dev.holdfast.alerts;

import dev.holdfast.alerts.Receivers.Endpoint;
import dev.holdfast.alerts.Receivers.Login;
import dev.holdfast.alerts.Receivers.Mail;
import dev.holdfast.alerts.Receivers.Security;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.spec.yaml.Problems;
import dev.holdfast.spec.yaml.YamlDocument;
import dev.holdfast.spec.yaml.YamlSection;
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
    private static final Pattern INDENTATION = Pattern.compile("(?m)^[ \\t]+");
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
        String withoutTabs =
                INDENTATION.matcher(text).replaceAll(found -> found.group().replace("\t", "    "));
        Problems problems =
                new Problems("").withoutValues().throwing(problem -> new UnusableReceivers(problem.atLine()));
        return new ReceiversYaml(folder)
                .receivers(YamlDocument.parse(withoutTabs, "infra/examples/alerts.yaml", problems)
                        .orElseThrow()
                        .only("email", "webhook", "console", "deadManSwitch", "noQuorumAfter"));
    }

    private Receivers receivers(YamlSection top) {
        Optional<Mail> email = top.section("email")
                .map(mail -> mail(mail.only(
                        "host", "port", "security", "caFile", "user", "password", "passwordFile", "from", "to")));
        Optional<Endpoint> webhook = endpoint(top, "webhook");
        if (email.isEmpty() && webhook.isEmpty()) {
            throw new UnusableReceivers("it names no receiver. Add email or webhook");
        }
        Optional<String> console = top.written("console").map(String::strip);
        if (console.isPresent() && httpUrl(console.get()).isEmpty()) {
            throw refusal(top, "console", URL_RULE);
        }
        return new Receivers(email, webhook, console, endpoint(top, "deadManSwitch"), noQuorumAfter(top));
    }

    private Mail mail(YamlSection mail) {
        String host = mail.written("host")
                .map(String::strip)
                .orElseThrow(() -> refusal(mail, "host", "is missing. Add the name of the mail server"));
        if (!HOST.matcher(host).matches()) {
            throw refusal(
                    mail,
                    "host",
                    host.replaceAll("(?s).*@", "...@"),
                    "must be only a name or an address. Use port for the port");
        }
        Optional<Integer> port = mail.written("port").map(text -> port(mail, text));
        Security security = mail.written("security")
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

    private static int port(YamlSection mail, String text) {
        int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
        if (port < 1 || port > 65_535) {
            throw refusal(mail, "port", text, "must be a number from 1 to 65535");
        }
        return port;
    }

    private static Security security(YamlSection mail, String text) {
        return Stream.of(Security.values())
                .filter(each -> each.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> refusal(mail, "security", text, "must be starttls, tls or none"));
    }

    private Optional<Login> login(YamlSection mail) {
        Optional<String> user = mail.written("user");
        Optional<Secret> password = secret(mail, "password");
        if (user.isPresent() != password.isPresent()) {
            throw refusal(
                    mail, user.isEmpty() ? "user" : "password", "is missing. Give both user and password, or none");
        }
        return user.map(name -> new Login(name, password.orElseThrow()));
    }

    private static List<String> addresses(YamlSection mail, String field, int most) {
        List<String> addresses = mail.writtenList(field).stream()
                .flatMap(text -> Stream.of(text.split("[,;]")))
                .map(String::strip)
                .distinct()
                .toList();
        if (addresses.isEmpty()) {
            throw refusal(mail, field, "is missing. Add an address such as nightshift@example.org");
        }
        if (addresses.size() > most) {
            throw refusal(mail, field, "has " + addresses.size() + " addresses. The limit is " + most);
        }
        for (String address : addresses) {
            if (!ADDRESS.matcher(address).matches()) {
                throw refusal(mail, field, address, "must be a plain address such as nightshift@example.org");
            }
        }
        return addresses;
    }

    private Optional<Endpoint> endpoint(YamlSection top, String field) {
        return top.section(field).map(section -> {
            section.only("url", "urlFile", "caFile");
            Secret url =
                    secret(section, "url").orElseThrow(() -> refusal(section, "url", "is missing. Add url or urlFile"));
            if (url instanceof Secret.Written && httpUrl(url.value()).isEmpty()) {
                throw refusal(section, "url", URL_RULE);
            }
            return new Endpoint(url, path(section, "caFile"));
        });
    }

    private Optional<Secret> secret(YamlSection section, String field) {
        String fileField = field + "File";
        Optional<Secret> written = section.written(field).map(text -> new Secret.Written(section.full(field), text));
        Optional<Secret> inFile =
                path(section, fileField).map(file -> new Secret.InFile(section.full(fileField), file));
        if (written.isPresent() && inFile.isPresent()) {
            throw refusal(section, fileField, "is given beside " + field + ". Keep one of them");
        }
        return written.or(() -> inFile);
    }

    private Optional<Path> path(YamlSection section, String field) {
        try {
            return section.written(field).map(folder::resolve);
        } catch (InvalidPathException invalid) {
            throw refusal(section, field, "must be the path of a file");
        }
    }

    private static Duration noQuorumAfter(YamlSection top) {
        return top.written("noQuorumAfter")
                .map(text -> DurationText.parse(text.toLowerCase(Locale.ROOT))
                        .filter(time -> time.compareTo(SOONEST) >= 0 && time.compareTo(LATEST) <= 0)
                        .orElseThrow(
                                () -> refusal(top, "noQuorumAfter", text, "must be from 10s to 1h, for example 2m")))
                .orElse(Receivers.NO_QUORUM_AFTER);
    }

    /** @throws UnusableReceivers if the secret is no URL of HTTP */
    static URI url(Secret secret) {
        return httpUrl(secret.value()).orElseThrow(() -> new UnusableReceivers(secret.field() + " " + URL_RULE));
    }

    private static UnusableReceivers refusal(YamlSection section, String field, String rule) {
        return new UnusableReceivers("line " + section.line(field) + ": " + section.full(field) + " " + rule);
    }

    /** For a field whose value is no secret. */
    private static UnusableReceivers refusal(YamlSection section, String field, String value, String rule) {
        return refusal(section, field, "= '" + Passwords.masked(PlainText.line(value)) + "' " + rule);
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
