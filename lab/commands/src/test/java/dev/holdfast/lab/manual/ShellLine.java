package dev.holdfast.lab.manual;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a line of a code block as a shell would, as far as the manual needs it. */
final class ShellLine {

    /** An optional prompt, optional variables, the program, and its arguments. */
    private static final Pattern CALL = Pattern.compile(
            "(?:\\w*[#$] )?(?:sudo )?(?:[A-Z_]+=\\S* )*" + "(?:(?:\\./)?holdfast|docker-compose run .*? cli) (.*)");

    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)+");
    private static final Pattern END = Pattern.compile("#.*|[|>&;]+");

    private ShellLine() {}

    /** The arguments that the line gives to holdfast; empty if it does not call it. */
    static Optional<List<String>> holdfastArguments(String line) {
        Matcher call = CALL.matcher(line);
        if (!call.matches()) {
            return Optional.empty();
        }
        // Two blanks begin an explanation.
        String arguments = call.group(1).split(" {2}", -1)[0];
        return Optional.of(WORD.matcher(arguments)
                .results()
                .map(MatchResult::group)
                .takeWhile(word -> !END.matcher(word).matches())
                .map(word -> word.replaceAll("['\"]", ""))
                .toList());
    }
}
