package dev.holdfast.cli.verb;

import dev.holdfast.view.output.OutputFormat;
import java.nio.file.Path;
import picocli.CommandLine;

/** What every command learns from the top of the command line. */
public interface Root {

    /** The folder of the cluster, whether there is one or not. */
    Path data();

    /** Whether the user named the folder, by option or by variable. */
    boolean isDataNamed();

    OutputFormat format();

    Caller caller();

    /** A fresh command line, for a command that runs another one. */
    CommandLine newCommandLine();
}
