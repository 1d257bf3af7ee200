package dev.holdfast.cli.audit;

import dev.holdfast.cli.verb.Verb;
import picocli.CommandLine.Mixin;

/** A command that reads the journal: that of the cluster, or a file. */
public abstract class JournalVerb extends Verb {

    @Mixin
    protected JournalOption journal;
}
