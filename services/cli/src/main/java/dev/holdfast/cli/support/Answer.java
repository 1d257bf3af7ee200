package dev.holdfast.cli.support;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import picocli.CommandLine;

/** What one command printed, and its exit code. */
record Answer(int code, String out, String err) {

    /** Runs a command in this process. */
    static Answer of(CommandLine line, List<String> arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = line.setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments.toArray(String[]::new));
        return new Answer(code, out.toString(), err.toString());
    }

    /** Whether it has a result. The doctor has one also when its exit code is not 0. */
    boolean hasResult() {
        return code == 0 || !out.isBlank();
    }

    String error() {
        return err.replaceAll("(?m)^holdfast: ", "").strip();
    }
}
