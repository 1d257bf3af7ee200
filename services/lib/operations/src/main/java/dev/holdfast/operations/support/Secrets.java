package dev.holdfast.operations.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.core.guest.Passwords;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks secrets: known ones by their value, others by their name or form. It reads each byte as one character, so
 * bytes that are not text pass unchanged.
 */
public final class Secrets {

    /** A shorter value is also a part of other words. */
    private static final int SHORTEST = 6;

    private static final Pattern LINE = Pattern.compile("[^\\n]+");
    private static final Pattern PRIVATE_KEY =
            Pattern.compile("(-----BEGIN [A-Z ]*PRIVATE KEY-----)[A-Za-z0-9+/=\\s\\\\]*+");
    private static final Pattern URL_USER = Pattern.compile("(?i)(https?://)[^\\s/]+@");
    /** A line of a YAML or properties file, also one that is commented out. */
    private static final Pattern SETTING =
            Pattern.compile("([ \\t#]*+([\\w.-]{1,80}+)[ \\t]*+[:=][ \\t]++)(\\S.*)", Pattern.DOTALL);

    /** Longest first, because one may contain another. */
    private final Set<String> known =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /** Masks each line of this value from now on. */
    public void add(String value) {
        value.lines()
                .map(String::strip)
                .filter(line -> line.length() >= SHORTEST)
                .forEach(line -> known.add(new String(line.getBytes(UTF_8), ISO_8859_1)));
    }

    boolean isAnyIn(byte[] bytes) {
        return known.stream().anyMatch(new String(bytes, ISO_8859_1)::contains);
    }

    String masked(String text) {
        return new String(masked(text.getBytes(UTF_8)), UTF_8);
    }

    public byte[] masked(byte[] bytes) {
        String text = PRIVATE_KEY.matcher(new String(bytes, ISO_8859_1)).replaceAll("$1" + Passwords.MASK);
        // A value such as "password" is masked last: it is also the name by which other secrets are found.
        String byName = LINE.matcher(withoutKnown(text, Predicate.not(Passwords::isName)))
                .replaceAll(line -> Matcher.quoteReplacement(maskedLine(line.group())));
        return withoutKnown(byName, Passwords::isName).getBytes(ISO_8859_1);
    }

    private String withoutKnown(String text, Predicate<String> which) {
        return known.stream().filter(which).reduce(text, (rest, secret) -> rest.replace(secret, Passwords.MASK));
    }

    private static String maskedLine(String line) {
        Matcher setting = SETTING.matcher(line);
        if (setting.matches() && Passwords.isName(setting.group(2))) {
            return setting.group(3).startsWith(Passwords.IN_FILE) ? line : setting.group(1) + Passwords.MASK;
        }
        return Passwords.masked(URL_USER.matcher(line).replaceAll("$1" + Passwords.MASK + "@"));
    }
}
