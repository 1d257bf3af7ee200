package dev.holdfast.lab.guest;

import dev.holdfast.core.guest.RunAs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * PostgreSQL as it is installed here.
 *
 * @param folder of initdb and postgres; Debian keeps them out of the path, one folder for each version
 * @param runAs what the server runs as; null means us: it refuses to run as root
 */
record PostgresPrograms(Path folder, RunAs runAs) {

    static final String USER = "postgres";

    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final List<Path> ELSEWHERE = List.of(Path.of("/usr/bin"), Path.of("/usr/local/bin"), Path.of("/usr/local/pgsql/bin"));

    /** The newest version; empty if there is none. */
    static Optional<PostgresPrograms> find() {
        return Stream.concat(versions(), ELSEWHERE.stream())
                .filter(folder -> Files.isExecutable(folder.resolve("postgres")) && Files.isExecutable(folder.resolve("initdb")))
                .findFirst()
                .map(folder -> new PostgresPrograms(folder, isRoot() ? RunAs.builder()
                        .set(RunAs::user, USER)
                        .build() : null));
    }

    static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** The command, run as the server's user. */
    List<String> as(String program, String... arguments) {
        List<String> all = new ArrayList<>();
        if (runAs != null) {
            all.addAll(List.of("setpriv", "--reuid", USER, "--regid", USER, "--init-groups", "--"));
        }
        all.add(folder.resolve(program).toString());
        all.addAll(List.of(arguments));
        return all;
    }

    private static Stream<Path> versions() {
        try (Stream<Path> all = Files.list(DEBIAN)) {
            return all.sorted(Comparator.comparingInt(PostgresPrograms::number).reversed())
                    .map(version -> version.resolve("bin")).toList().stream();
        } catch (IOException none) {
            return Stream.empty();
        }
    }

    private static int number(Path version) {
        String name = version.getFileName().toString();
        return name.matches("\\d{1,4}") ? Integer.parseInt(name) : 0;
    }
}
