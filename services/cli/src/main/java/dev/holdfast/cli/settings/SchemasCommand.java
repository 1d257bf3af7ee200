package dev.holdfast.cli.settings;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cli.verb.TopCommand;
import picocli.CommandLine.Command;

/** The schemas of the records on the log, and their ids. */
@Command(
        name = "schemas",
        description = "List the record schemas, or activate those of a new release.",
        footer = {
            "  ./holdfast schemas list",
            "  ./holdfast schemas register",
        },
        subcommands = {SchemasList.class, SchemasRegister.class})
public final class SchemasCommand extends Group implements TopCommand {}
