package dev.holdfast.cli.settings;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.RegisteredSchemas.RegisteredSchema;
import dev.holdfast.schemas.PublishedSchema;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.read.ClusterAccess;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Lists schemas and ids. */
@Command(
        name = "list",
        description = {
            "List the schemas of this release and their ids.",
            "Without a registry, an id is derived from the schema's content. With one, it is the registry's id as recorded in the log; "
                    + "this command does not contact the registry.",
            "Nodes write with the newest schema in force for each subject. 'schemas register' puts the schemas of a new release in force.",
        },
        footer = "  ./holdfast schemas list")
final class SchemasList extends Verb {

    /** @param inForce null if it is not in force */
    private record Row(PublishedSchema schema, RegisteredSchema inForce) {

        int id() {
            return inForce == null ? schema.id() : inForce.id();
        }

        String from() {
            return id() == schema.id() ? "content" : "registry";
        }
    }

    private static final Listing<Row> LISTING = new Listing<>(SchemasList::fields)
            .column("SUBJECT", row -> row.schema().subject())
            .column("VERSION", row -> String.valueOf(row.schema().version()))
            .column("ID", row -> String.valueOf(row.id()))
            .column("FROM", Row::from)
            .column("IN FORCE", row -> row.inForce() == null ? "no" : "yes")
            .column("RELEASED", row -> row.schema().released() ? "yes" : "no");

    @Override
    public Integer call() {
        SchemaCatalogue catalogue = SchemaCatalogue.load();
        Map<Integer, RegisteredSchema> inForce = inForce();
        List<Row> rows = catalogue.subjects().stream()
                .sorted()
                .flatMap(subject -> catalogue.versions(subject).stream())
                .map(schema -> new Row(schema, inForce.get(schema.id())))
                .toList();
        screen().list(LISTING, rows);
        return ExitCode.OK;
    }

    private Map<Integer, RegisteredSchema> inForce() {
        try (ClusterAccess access = access()) {
            return access.registeredSchemas().map(RegisteredSchemas::schemas).orElse(List.of()).stream()
                    .collect(Collectors.toMap(RegisteredSchema::derivedId, each -> each, (one, same) -> one));
        }
    }

    private static Fields fields(Row row) {
        return Fields.of("subject", row.schema().subject())
                .and("version", row.schema().version())
                .and("id", row.id())
                .and("from", row.from())
                .and("inForce", row.inForce() != null)
                .and("released", row.schema().released());
    }
}
