package dev.holdfast.debian;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.cyclonedx.util.LicenseResolver;

/** The notices of a package as plain text. A text that several works bring is printed once. */
final class Notices {

    private static final String INTRODUCTION = """
            Notices of the software that this package bundles

            The first part lists each work of others, with its licence and its place.
            The second part has the licences and notices that these works bring, by number.
            The third part has the standard text of each licence that the list names.
            The file "copyright" is about Holdfast itself.
            """;

    private Notices() {}

    static String of(List<Work> works) throws IOException {
        StringBuilder out = new StringBuilder(INTRODUCTION).append(heading("The works"));
        Map<String, Integer> numbers = new LinkedHashMap<>();
        SortedSet<String> licences = new TreeSet<>();
        for (Work work : works) {
            out.append(work.name())
                    .append(work.version().map(version -> " " + version).orElse(""))
                    .append('\n')
                    .append(field("Place", work.location()))
                    .append(field("Package URL", work.purlWithVersion()))
                    .append(field("Licence", String.join(", ", work.licences())));
            work.copyright().ifPresent(holder -> out.append(field("Copyright", holder)));
            work.homepage().ifPresent(url -> out.append(field("Homepage", url)));
            work.texts().forEach((path, text) -> {
                int number = numbers.computeIfAbsent(text.replace("\r", "").stripTrailing(), _ -> numbers.size() + 1);
                out.append(field("Text " + number, path));
            });
            out.append('\n');
            licences.addAll(work.licences());
        }
        numbers.forEach((text, number) ->
                out.append(heading("Text " + number)).append(text).append('\n'));
        for (String licence : licences) {
            out.append(heading("Standard text of " + licence)).append(standardText(licence));
        }
        return out.toString();
    }

    private static String standardText(String licence) throws IOException {
        if (licence.equals("GPL-2.0-with-classpath-exception")) {
            return standardText("GPL-2.0-only") + "\n" + standardText("Classpath-exception-2.0");
        }
        try (InputStream text = LicenseResolver.class.getResourceAsStream("/licenses/" + licence + ".txt")) {
            Objects.requireNonNull(text, "SPDX has no licence " + licence);
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String field(String name, String value) {
        return "  %-13s%s\n".formatted(name + ":", value);
    }

    private static String heading(String title) {
        return "\n" + "=".repeat(80) + "\n" + title + "\n" + "=".repeat(80) + "\n\n";
    }
}
