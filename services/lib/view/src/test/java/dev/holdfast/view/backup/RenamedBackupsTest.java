package dev.holdfast.view.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.state.Alias;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.view.output.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The guest db is backed up, renamed to shop and backed up again; then a new guest db is backed up. */
class RenamedBackupsTest {

    @Test
    void eachGuestHasItsOwnBackupsAndThinningFindsThemInTheirRepositories() throws IOException {
        Aliases aliases =
                new Aliases(List.of(new Alias("shop", "db", 102, null), new Alias("db", "db.104", 104, null)));
        BackupLedger ledger = new Samples()
                .made("db", 0)
                .add(1, new StorageEvent.GuestRenamed("shop", "db", "db"))
                .made("shop", 2)
                .declared("db", 3, Samples.DAILY)
                .made("db", 4)
                .tell(new BackupLedger(BackupLedger.Filter.ALL).following(aliases));

        assertThat(ledger.backups("shop"))
                .extracting(entry -> entry.backup().id())
                .containsExactly(Samples.id(0), Samples.id(2));
        String list = Stream.of("shop", "db")
                .flatMap(guest -> ledger.backups(guest).stream())
                .map(entry -> Json.line(BackupFields.listed(entry, BackupKeep.DEFAULT, null)))
                .collect(Collectors.joining("\n"));
        List<String> repositories = new ArrayList<>();
        BackupListFile.read(
                new ByteArrayInputStream(list.getBytes(StandardCharsets.UTF_8)),
                "known.json",
                line -> repositories.add(line.guest()));
        assertThat(repositories).containsExactly("db", "db", "db.104");
    }
}
