package dev.holdfast.backup.remote;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address of a target, taken apart. The login ends at the last {@code @}, so its password may hold any character. */
public final class TargetAddress {

    private static final Pattern SERVER = Pattern.compile("(?is)(?:rest:)?(https?)://(?:(.*)@)?([^@]*)");
    private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})+");

    private final String place;
    private final String user;
    private final String writtenPassword;

    private TargetAddress(String place, String login) {
        int colon = login.indexOf(':');
        this.place = place.replaceFirst("(?<=.)/+$", "");
        this.user = decoded(colon < 0 ? login : login.substring(0, colon));
        this.writtenPassword = colon < 0 ? "" : login.substring(colon + 1);
    }

    /** @throws IllegalArgumentException without the text, if it is neither a server's address nor an absolute path */
    public static TargetAddress of(String text) {
        if (text.startsWith("/") && text.chars().noneMatch(Character::isISOControl)) {
            return new TargetAddress(text, "");
        }
        Matcher parts = SERVER.matcher(text);
        if (parts.matches()) {
            String place = parts.group(1).toLowerCase(Locale.ROOT) + "://" + parts.group(3);
            if (isServer(place)) {
                return new TargetAddress(place, Objects.requireNonNullElse(parts.group(2), ""));
            }
        }
        throw new IllegalArgumentException(
                "must be rest:https://USER:PASSWORD@HOST:PORT/ or the absolute path of a folder");
    }

    public boolean isFolder() {
        return place.startsWith("/");
    }

    /** The folder, or the server's URL without the login. It does not end with a slash. */
    public String place() {
        return place;
    }

    /** How restic is told of the repository with that name; a secret. */
    public String repository(String name) {
        if (isFolder()) {
            return place + "/" + name;
        }
        String login = user.isEmpty() ? "" : encoded(user) + ":" + encoded(decoded(writtenPassword)) + "@";
        return "rest:" + place.replace("://", "://" + login) + "/" + name + "/";
    }

    /** The login as HTTP's basic authentication sends it. */
    Optional<String> basicLogin() {
        byte[] login = (user + ":" + decoded(writtenPassword)).getBytes(StandardCharsets.UTF_8);
        return user.isEmpty()
                ? Optional.empty()
                : Optional.of(Base64.getEncoder().encodeToString(login));
    }

    List<String> secrets() {
        String plain = decoded(writtenPassword);
        return plain.isEmpty()
                ? List.of()
                : List.of(writtenPassword, plain, encoded(plain), basicLogin().orElse(""));
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** A percent sign that begins no escape stands for itself. */
    private static String decoded(String text) {
        return ESCAPES.matcher(text).replaceAll(escapes -> {
            byte[] bytes = HexFormat.of().parseHex(escapes.group().replace("%", ""));
            String plain = new String(bytes, StandardCharsets.UTF_8);
            return Matcher.quoteReplacement(
                    Arrays.equals(plain.getBytes(StandardCharsets.UTF_8), bytes) ? plain : escapes.group());
        });
    }

    private static boolean isServer(String url) {
        try {
            URI uri = new URI(url);
            return uri.getHost() != null
                    && uri.getPort() <= 65_535
                    && uri.getRawQuery() == null
                    && uri.getRawFragment() == null;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }
}
