package dev.holdfast.cli.settings;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** The schemas of the records on the log, and their ids. */
@Command(
        name = "schemas",
        description = "Show the schemas of what is on the log with their ids; put those of a new release in force.",
        subcommands = {SchemasList.class, SchemasRegister.class})
public final class SchemasCommand extends Group implements TopCommand {}
