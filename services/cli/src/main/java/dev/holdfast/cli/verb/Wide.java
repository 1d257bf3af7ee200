package dev.holdfast.cli.verb;

import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.output.Screen;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** A person at a terminal sees what matters. Scripts get every column, as does whoever asks. */
@NullMarked
public final class Wide {
    @Option(
            names = "--wide",
            description = "Also show incarnations, epochs, offsets and routine details. Default without a terminal")
    private boolean isAsked;

    public boolean isOn(Caller caller, Screen screen) {
        return isAsked
                || screen.format() != OutputFormat.TEXT
                || !caller.hasTerminal().getAsBoolean();
    }
}
