package dev.holdfast.lab.manual;

import java.util.List;
import java.util.Locale;

/** A command's help in the macros of man(7). */
final class ManPage {

    private final StringBuilder page = new StringBuilder();

    private ManPage() {}

    static String of(CommandHelp command) {
        ManPage man = new ManPage();
        man.macro("TH " + command.pageName().toUpperCase(Locale.ROOT) + " 1 \"\" Holdfast \"Holdfast manual\"");
        man.macro("nh").macro("ad l");
        man.macro("SH NAME").text(command.pageName() + " - " + command.summary());
        man.macro("SH SYNOPSIS").text(command.synopsis());
        man.macro("SH DESCRIPTION");
        command.description().forEach(line -> man.macro("br").text(line));
        man.section(
                "COMMANDS",
                command.subcommands().stream()
                        .map(each -> new CommandHelp.Entry(each.pageName() + "(1)", each.summary()))
                        .toList());
        man.section("OPTIONS", command.arguments());
        man.section("EXIT STATUS", command.exitCodes());
        man.macro("SH EXAMPLES").macro("nf");
        command.footer().forEach(man::text);
        man.macro("fi").macro("SH SEE ALSO");
        man.text("holdfast(1) has the options of all commands. The manual is in /usr/share/doc/holdfast.");
        return man.page.toString();
    }

    private void section(String heading, List<CommandHelp.Entry> entries) {
        if (!entries.isEmpty()) {
            macro("SH " + heading);
            entries.forEach(entry -> macro("TP").macro("B").text(entry.term()).text(entry.text()));
        }
    }

    private ManPage macro(String call) {
        page.append('.').append(call).append('\n');
        return this;
    }

    /** Hyphens and quotes stay as they are typed, and a leading full stop calls no macro: groff_man_style(7). */
    private ManPage text(String plain) {
        String escaped = plain.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq");
        page.append(escaped.startsWith(".") ? "\\&" : "").append(escaped).append('\n');
        return this;
    }
}
