package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Three guests that take rows all the time: "db", a VM on a that is mirrored on c; "shop", a VM with replicas on b; and "records",
 * PostgreSQL with replicas on a.
 */
@NullMarked
final class ClinicGuests {

    private static final String RECORDS =
            "psql -qAt 'host=10.0.2.100 user=postgres connect_timeout=5 tcp_user_timeout=10000 keepalives_idle=5' -c ";
    private static final String SHOP = "curl -fs -m 20 http://10.99.0.101:8080/cgi-bin/";

    private final LabMachines lab;
    private final LabDatabase db;
    private final NumberedRows shop;
    private final NumberedRows records;

    ClinicGuests(LabMachines lab) {
        this.lab = lab;
        db = new LabDatabase(lab);
        shop = new NumberedRows(lab, "shop", SHOP + "add?$n", SHOP + "rows");
        records = new NumberedRows(
                lab,
                "records",
                RECORDS + "\"CREATE TABLE IF NOT EXISTS rows (n int); INSERT INTO rows VALUES ($n)\"",
                RECORDS + "'TABLE rows'");
    }

    void add() throws Exception {
        addShop();
        addRecords();
        db.add();
        lab.run("a", "holdfast guest set db 'nodes.allowed=[a, c]' 'replication.targets=[a, c]'");
        shop.begin();
        records.begin();
        lab.run("a", "holdfast guest set shop 'nodes.allowed=[a, b, c]'");
    }

    private void addShop() throws Exception {
        lab.copy(
                Path.of(Command.run(0, Path.of(".."), List.of("infra/ci/vm-image"))
                        .strip()),
                "b",
                "shop.raw");
        // Behind its forwarded port, QEMU uses the network of the bridge for itself.
        lab.run("client", "ip address add 10.99.0.9/24 dev br0");
        lab.run("b", "holdfast guest import shop.raw --name shop --forward 8080=80");
        lab.write("b", "shop.yaml", """
                name: shop
                machine:
                  memory: 192MiB
                  accelerator: emulated
                  disks: [{file: system.raw}]
                  network: [{forward: {8080: 80}}]
                address: 10.99.0.101/24
                interface: br0
                port: 8080
                probe: {kind: http, path: /cgi-bin/boot, interval: 3s, timeout: 10s}
                nodes: {allowed: [b]}
                replication: {interval: 15s}
                """);
        lab.run("b", "holdfast guest add shop.yaml");
    }

    /** The example of the manual, without passwords. */
    private void addRecords() {
        lab.run("a", """
                sed 's/^name: .*/name: records/; s/scram-sha-256/trust/; s/interval: 1m/interval: 15s/' \\
                  /usr/share/doc/holdfast/examples/postgresql.yaml > records.yaml
                printf 'address: 10.0.2.100/24\\ninterface: br0\\nnodes: {preferred: [a]}\\n' >> records.yaml
                holdfast guest add records.yaml""");
    }

    /** Each takes a new row. */
    void awaitRows() {
        db.longestWait(() -> {});
        shop.awaitRow();
        records.awaitRow();
    }

    /**
     * The mirrored VM has every row, and the others have the data that was stated.
     *
     * @param check what {@code takeover --check -o json} printed
     */
    void assertHoldDataOf(String check, Instant loss) {
        List<LabDatabase.Row> rows = db.acknowledged();
        Set<String> kept = db.kept();
        assertThat(rows).as("rows of db").isNotEmpty().allMatch(row -> kept.contains(row.id()));
        System.out.printf("FIGURE db has all %d rows%n", rows.size());
        for (NumberedRows guest : List.of(shop, records)) {
            Matcher stated = Pattern.compile("\"" + guest.guest() + "\",\"data\":\"replica\",\"dataAt\":\"([^\"]+)")
                    .matcher(check);
            assertThat(stated.find()).as(check).isTrue();
            guest.assertHoldsDataOf(Instant.parse(stated.group(1)), loss);
        }
    }

    /** The client's session in the mirrored VM is the same afterwards, and has lost no row. */
    void assertSessionOutlives(Runnable work) {
        String sessions = "psql -qAt 'host=10.0.2.15 user=shop dbname=postgres' "
                + "-c \"SELECT pid, backend_start FROM pg_stat_activity WHERE query LIKE 'INSERT%'\"";
        String before = lab.run("client", sessions);
        System.out.printf("FIGURE the longest wait of a commit was %.1f s%n", db.longestWait(work));
        assertThat(lab.run("client", sessions)).isNotBlank().isEqualTo(before);
    }
}
