package dev.holdfast.lab.conformance;

import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.plan.BalancePolicy;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.simulator.conformance.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One scenario's document, as facts of ours. */
final class ScenarioFile {

    private static final int DEFAULT_TRIES = 1;
    private static final Duration ROUND = Duration.ofSeconds(20);
    private static final Usage NODE = new Usage(24_000, 128L << 30);

    private final Document document;
    private final InitialState initial;

    ScenarioFile(Document document) {
        this.document = document;
        this.initial = new InitialState(document);
    }

    /** @throws dev.holdfast.view.Failure naming the field that is missing or wrong */
    Scenario scenario() {
        Document expected = document.section("expected");
        List<String> nodes = document.list("nodes").stream().map(node -> node.text("name")).toList();
        return new Scenario(
                document.text("name"), document.text("group"), document.text("portability"),
                initial.length().plusSeconds(document.section("clock").number("end_at")), nodes, services(), rules(), policy(),
                manager(expected), steps(), foreign(), expected(expected), affinities(), scheduler());
    }

    private Map<String, Scenario.Service> services() {
        Map<String, Scenario.Service> services = new LinkedHashMap<>();
        document.section("services").sections().forEach((id, service) -> services.put(id, service(service)));
        return services;
    }

    private static Scenario.Service service(Document service) {
        Document fault = service.section("fault");
        return new Scenario.Service(
                service.text("node"), RequestedState.valueOf(service.text("state").toUpperCase(Locale.ROOT)),
                service.number("max_restart", DEFAULT_TRIES), service.number("max_relocate", DEFAULT_TRIES),
                service.flag("failback", true), fault.number("start_attempts_that_fail", 0),
                fault.textOrNull("only_on_node"), fault.number("migrate_attempts_that_fail", 0),
                fault.flag("stop_always_fails", false));
    }

    private List<Scenario.Rule> rules() {
        return rules("node-affinity").map(ScenarioFile::rule).toList();
    }

    private Stream<Document> rules(String type) {
        return document.list("rules").stream().filter(rule -> rule.text("type").equals(type) && !rule.flag("disable", false));
    }

    private List<Scenario.Affinity> affinities() {
        return rules("resource-affinity")
                .map(rule -> new Scenario.Affinity(rule.texts("resources"), rule.text("affinity").equals("positive"))).toList();
    }

    private Scenario.Scheduler scheduler() {
        Document crs = document.section("datacenter").section("crs");
        if (!crs.has("ha") || crs.text("ha").equals("basic")) {
            return null;
        }
        Duration hold = ROUND.multipliedBy(crs.number("ha-auto-rebalance-hold-duration", 3));
        double threshold = crs.decimal("ha-auto-rebalance-threshold", 0.3);
        return new Scenario.Scheduler(
                sizes(document.list("nodes").stream().collect(Collectors.toMap(node -> node.text("name"), node -> node)), "cpus", "mem_bytes", NODE),
                sizes(document.section("static_stats").sections(), "maxcpu", "maxmem", Scenario.Scheduler.DECLARED),
                crs.text("ha").equals("dynamic") ? sizes(document.section("dynamic_stats").sections(), "cpu", "mem", Scenario.Scheduler.USED) : null,
                crs.flag("ha-rebalance-on-start", false),
                crs.flag("ha-auto-rebalance", false) ? new BalancePolicy(Math.clamp(Math.round(100 * threshold), 1, 200), 0, hold, hold, 200, true) : null);
    }

    private static Map<String, Usage> sizes(Map<String, Document> all, String cpus, String bytes, Usage usual) {
        Map<String, Usage> sizes = new HashMap<>();
        all.forEach((name, each) -> sizes.put(name, new Usage(
                Math.round(1000 * each.decimal(cpus, usual.milliCpus() / 1000.0)), (long) each.decimal(bytes, usual.memoryBytes()))));
        return sizes;
    }

    private static Scenario.Rule rule(Document rule) {
        Map<String, Integer> nodes = new LinkedHashMap<>();
        Document priorities = rule.section("nodes");
        priorities.names().forEach(node -> nodes.put(node, priorities.number(node)));
        return new Scenario.Rule(rule.texts("resources"), nodes, rule.flag("strict", false));
    }

    private ShutdownPolicy policy() {
        String policy = document.section("datacenter").section("ha").textOrNull("shutdown_policy");
        return policy == null ? ShutdownPolicy.CONDITIONAL : ShutdownPolicy.valueOf(policy.toUpperCase(Locale.ROOT));
    }

    /** Where the manager is first. */
    private static String manager(Document expected) {
        List<List<Object>> masters = expected.rows("masters");
        return masters.isEmpty() ? null : masters.getFirst().get(1).toString();
    }

    private List<Scenario.Step> steps() {
        return Stream.concat(initial.steps().stream(), document.list("timeline").stream()
                .map(step -> new Scenario.Step(
                        initial.length().plusSeconds(step.number("at")), step.text("verb"), step.section("args").values())))
                .toList();
    }

    /** What the scenario is about besides, and this manager does not know. */
    private List<String> foreign() {
        List<String> foreign = new ArrayList<>();
        if (initial.contradictsItself()) {
            foreign.add("it tests two records of a guest's node that disagree, and Holdfast keeps only one");
        }
        document.list("rules").stream().map(rule -> rule.text("type")).filter(type -> !type.matches("(node|resource)-affinity"))
                .forEach(type -> foreign.add("Holdfast has no rule like " + type));
        if (!document.list("legacy_groups").isEmpty()) {
            foreign.add("Holdfast has no node groups");
        }
        return foreign;
    }

    private Scenario.Expected expected(Document expected) {
        Map<String, Duration> fenced = new LinkedHashMap<>();
        expected.rows("fenced").forEach(row ->
                fenced.put(row.get(1).toString(), initial.length().plusSeconds(((Number) row.get(0)).longValue())));
        return new Scenario.Expected(
                fenced, expected.texts("never_fenced").stream().filter(node -> !initial.lost().contains(node)).toList(),
                texts(expected, "final_placement"),
                texts(expected, "final_state"), flags(expected.section("final_managed")),
                texts(expected, "placement_decided_by"));
    }

    private static Map<String, String> texts(Document from, String field) {
        Map<String, String> texts = new HashMap<>();
        Document section = from.section(field);
        section.names().forEach(name -> texts.put(name, section.textOrNull(name)));
        return texts;
    }

    private static Map<String, Boolean> flags(Document section) {
        Map<String, Boolean> flags = new HashMap<>();
        section.names().forEach(name -> flags.put(name, section.flag(name, false)));
        return flags;
    }
}
