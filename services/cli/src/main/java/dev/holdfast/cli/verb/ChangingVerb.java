package dev.holdfast.cli.verb;

import picocli.CommandLine.Mixin;

/** A command that changes the cluster: it takes the options that say who does it, and why. */
public abstract class ChangingVerb extends Verb {

    @Mixin
    protected Change change;
}
