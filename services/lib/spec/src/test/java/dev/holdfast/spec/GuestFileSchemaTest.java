package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.holdfast.core.guest.GuestSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** An editor with the schema agrees with the reader of guest files. */
@NullMarked
class GuestFileSchemaTest {
    private static final Path EXAMPLES = Path.of("../../../infra/examples");
    private static final Path SCHEMA = EXAMPLES.resolve("guest.schema.json");
    private static final String GUEST = "name: web\ncommand: [serve]\nport: 80\nprobe: {kind: tcp}\n";

    @Test
    void theSchemaIsCurrent() throws IOException {
        if ("docs".equals(System.getProperty("generate"))) {
            Files.writeString(SCHEMA, GuestFileSchema.json());
        }

        assertThat(SCHEMA).as("renew it with schemas/freeze").hasContent(GuestFileSchema.json());
    }

    @Test
    void eachExampleIsValidAndSoIsWhatIsWrittenOfIt() throws IOException {
        List<String> checked = new ArrayList<>();
        try (Stream<Path> files = Files.list(EXAMPLES)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".yaml")).toList()) {
                if (GuestSpecFile.read(file) instanceof GuestSpecReading.Accepted(GuestSpec spec)) {
                    assertThat(complaints(Files.readString(file)))
                            .as("%s", file)
                            .isEmpty();
                    assertThat(complaints(GuestSpecText.yaml(spec)))
                            .as("%s as it is shown", file)
                            .isEmpty();
                    checked.add(file.getFileName().toString());
                }
            }
        }

        assertThat(checked).contains("guest.yaml", "vm.yaml", "vm-windows.yaml", "postgresql.yaml");
    }

    @Test
    void slipsAreMarked() {
        assertThat(complaints(GUEST)).isEmpty();
        assertThat(complaints(GUEST + "restart: {maxRestart: 3}")).contains("maxRestart");
        assertThat(complaints(GUEST + "stopGrace: 10")).contains("/stopGrace");
        assertThat(complaints(GUEST + "drill: never")).contains("/drill");
        assertThat(complaints(GUEST + "cloudInit: {image: debian.qcow2}")).contains("userData");
        assertThat(complaints(GUEST.replace("port: 80\n", ""))).contains("port");
    }

    private static String complaints(String yaml) {
        Object file = new Load(LoadSettings.builder().build()).loadFromString(yaml);
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                .getSchema(GuestFileSchema.json(), InputFormat.JSON)
                .validate(new ObjectMapper().valueToTree(file).toString(), InputFormat.JSON)
                .stream()
                .map(Object::toString)
                .collect(Collectors.joining("\n"));
    }
}
