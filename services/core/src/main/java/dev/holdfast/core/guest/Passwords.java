package dev.holdfast.core.guest;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds passwords by the names that they stand under: {@code PGPASSWORD}, {@code --password=x}, {@code //user:x@host}.
 *
 * <p>Alerts and claims store free text as it is masked here, and a replay compares it: masking other text needs another
 * version of the journal's entries.
 */
public final class Passwords {

    /** What is shown in the place of one. */
    public static final String MASK = "(masked)";
    /** A value that begins so names the file on each node that holds it. */
    public static final String IN_FILE = "secret-file:";

    private static final String WORD = "(?:pass(?:word|wd|phrase)|(?<!by|com)pass|pwd|secret|token|credentials|[_-]auth"
            + "|(?:api|access|secret|private|master|encryption)[_.-]?key)(?:_?\\d+)?";
    private static final Pattern NAME = Pattern.compile("(?i)(?!--(?:no|skip)-)[\\w.-]*" + WORD);
    /** Exactly one group matches: the password. */
    private static final Pattern IN_TEXT = Pattern.compile(
            "(?i)(?:" + WORD + "(?:=|\":\\s*)|--(?!no-|skip-)[\\w-]{0,40}" + WORD + " +(?!-)|(?:password|identified by) +(?=')"
                    + "|authorization: \\w+ )(?:'([^']+)'|\"([^\"]+)\"|([^\\s'\"&;]+))"
                    + "|://[^\\s/:@]*:([^\\s/]+)@"
                    + "|\\b(?:mysql|mariadb)[^\\n;|&]{0,200}? (?-i:-p)(\\S+)");
    /** A placeholder, or a variable or command of a shell. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$?[{(].*|\\$[A-Z_]+");

    private Passwords() {}

    /** Free text, such as the reason of a failure. */
    public static String masked(String text) {
        return inText(text, _ -> MASK);
    }

    /**
     * @param name of the variable, field or option whose value the text is
     * @param standIn gives what is written for a password
     */
    public static String masked(String name, String text, UnaryOperator<String> standIn) {
        if (text.isEmpty() || text.startsWith(IN_FILE)) {
            return text;
        }
        if (isName(name) && !text.startsWith("${") && !(name.startsWith("-") && text.startsWith("--"))) {
            return standIn.apply(text);
        }
        int equals = text.indexOf('=');
        if (text.startsWith("-") && equals > 0 && isName(text.substring(0, equals))) {
            // The whole rest of an argument, with its blanks.
            return text.substring(0, equals + 1) + masked("password", text.substring(equals + 1), standIn);
        }
        return inText(text, standIn);
    }

    /** Whether what is called so is taken for a password. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    private static String inText(String text, UnaryOperator<String> standIn) {
        return IN_TEXT.matcher(text).replaceAll(found -> {
            int group = IntStream.rangeClosed(1, found.groupCount()).filter(each -> found.group(each) != null).findFirst().orElseThrow();
            String value = found.group(group);
            return Matcher.quoteReplacement(text.substring(found.start(), found.start(group))
                    + (REFERENCE.matcher(value).matches() ? value : standIn.apply(value))
                    + text.substring(found.end(group), found.end()));
        });
    }
}
