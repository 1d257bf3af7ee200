package dev.holdfast.operations.security;

import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.messaging.GatewayTopics;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.AccessRules;
import dev.holdfast.messaging.security.Program;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The accounts of programs. Each has a certificate, a topic for its requests, and its entry in the access list. */
@NullMarked
public final class ProgramAccounts {
    private static final Pattern GUESTS = Pattern.compile("[a-z0-9-]*(\\*[a-z0-9-]*){0,3}");
    private static final Pattern DAYS = Pattern.compile("(\\d{1,5}) ?d");
    private static final int MOST_PATTERNS = 50;
    private static final int LONGEST_PATTERN = 40;
    private static final Duration LONGEST = Duration.ofDays(5 * 366);

    /** A program's topic shares its disks with the heartbeats, and Kafka trims it only every five minutes. */
    private static final double BYTES_PER_SECOND = 16 << 10;

    private final AccessLog log;
    private final ClusterSecrets secrets;

    public ProgramAccounts(AccessLog log) {
        this.log = log;
        this.secrets = log.files().secrets();
    }

    /** The patterns as they are stored. */
    public static List<String> patternsOf(List<String> typed) {
        List<String> patterns = typed.stream()
                .map(each -> each.strip().toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        for (String pattern : patterns) {
            if (pattern.isEmpty()
                    || pattern.length() > LONGEST_PATTERN
                    || !GUESTS.matcher(pattern).matches()) {
                throw Failure.badInput(
                        "--guests '" + pattern + "': must be a guest's name, or a pattern with up to three stars "
                                + "such as 'web-*'. Put a pattern in quotes, so that the shell leaves it alone");
            }
        }
        if (patterns.size() > MOST_PATTERNS) {
            throw Failure.badInput("--guests has " + patterns.size() + " patterns, and the limit is " + MOST_PATTERNS);
        }
        return patterns;
    }

    /** @param typed a duration from now, or the last day in UTC */
    public static Instant endOf(String typed, Instant now) {
        String text = typed.strip().toLowerCase(Locale.ROOT);
        Matcher days = DAYS.matcher(text);
        Optional<Duration> lasts =
                days.matches() ? Optional.of(Duration.ofDays(Long.parseLong(days.group(1)))) : DurationText.parse(text);
        return lasts.or(() -> untilEndOfDay(text, now))
                .filter(time -> time.isPositive() && time.compareTo(LONGEST) <= 0)
                .map(time -> now.plus(time).truncatedTo(ChronoUnit.SECONDS))
                .orElseThrow(() -> Failure.badInput("--expires '" + typed
                        + "': must be a time such as 90d or 12h, or a last day such as 2027-12-31, "
                        + "at most five years from now"));
    }

    private static Optional<Duration> untilEndOfDay(String date, Instant now) {
        try {
            return Optional.of(Duration.between(
                    now,
                    LocalDate.parse(date)
                            .plusDays(1)
                            .atStartOfDay(ZoneOffset.UTC)
                            .toInstant()));
        } catch (DateTimeException noDate) {
            return Optional.empty();
        }
    }

    public boolean has(String name) {
        return log.read().programs().containsKey(name);
    }

    /** Returns the folder with its certificate and settings. */
    public Path add(String name, Role role, List<String> guests, Instant end) {
        AccessList list = log.read();
        if (ClusterSecrets.USERS.contains(name)
                || list.people().containsKey(name)
                || list.programs().containsKey(name)) {
            throw Failure.badInput("USER '" + name + "': that name is taken. Choose another"
                    + (list.programs().containsKey(name)
                            ? ", or run './holdfast security user renew " + name + "'"
                            : ""));
        }
        if (!new StateReader(log.access()).state().hasRules(RulesVersion.V5)) {
            throw Failure.failed(
                    "programs need this release on all nodes. When they run it, run './holdfast schemas register'");
        }
        // A removal that was cut may have left the topic, and its requests are not the new account's.
        deleteTopic(name);
        Program program = new Program(UUID.randomUUID().toString().substring(0, 8), role, guests, end.toString());
        return admit(name, program, "program " + name + " is added with the role " + role, present -> {
            if (present.programs().containsKey(name)) {
                throw Failure.failed("somebody else has added a program " + name
                        + " meanwhile. Renew it to get a valid certificate");
            }
            return present.withProgram(name, Optional.of(program));
        });
    }

    /**
     * Gives it another end and a new certificate. The old one lasts until its own end, so that the program can change over.
     *
     * @param guests empty to keep its patterns
     */
    public Path renew(String name, List<String> guests, Instant end) {
        Program seen = known(name);
        UnaryOperator<Program> renewal =
                old -> new Program(old.id(), old.role(), guests.isEmpty() ? old.guests() : guests, end.toString());
        return admit(
                name,
                renewal.apply(seen),
                "program " + name + " is renewed until " + end,
                list -> changed(list, name, seen, renewal));
    }

    /** Changes the account as it is in that list, so that no change or removal by somebody else is undone. */
    static AccessList changed(AccessList list, String name, Program seen, UnaryOperator<Program> change) {
        Program present = list.programs().get(name);
        if (present == null || !present.id().equals(seen.id())) {
            throw Failure.failed("program " + name + " was removed meanwhile. Nothing was changed");
        }
        return list.withProgram(name, Optional.of(change.apply(present)));
    }

    /** The certificate comes first: without the authority's key, nothing is changed. */
    private Path admit(String name, Program program, String what, UnaryOperator<AccessList> change) {
        Attempt.to("change the access list", () -> change.apply(log.read()));
        Path folder = new ProgramFiles(log.config(), secrets).write(name, program);
        Admin admin = log.access().admin();
        log.change(what, change);
        Attempt.to(
                "make the topic and the rights of " + name + " ('./holdfast security user renew " + name
                        + "' tries again)",
                () -> {
                    GatewayTopics.createIfMissing(admin, GatewayTopics.requests(name));
                    setQuota(program.principal(name), BYTES_PER_SECOND);
                    return admin.createAcls(AccessRules.ofProgram(name, program))
                            .all()
                            .get();
                });
        return folder;
    }

    /** @param bytesPerSecond null to remove it */
    private void setQuota(String principal, @Nullable Double bytesPerSecond)
            throws ExecutionException, InterruptedException {
        ClientQuotaEntity user = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, principal));
        ClientQuotaAlteration.Op rate = new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond);
        log.access()
                .admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(user, List.of(rate))))
                .all()
                .get();
    }

    public void setRole(String name, Role role) {
        Program seen = known(name);
        log.change(
                "program " + name + " has the role " + role,
                list -> changed(list, name, seen, old -> old.withRole(role)));
    }

    /** Its rights end first, so a removal that is cut can be repeated. Requests that still wait are dropped. */
    public void remove(String name) {
        Program program = known(name);
        List<AclBindingFilter> rules = AccessRules.ofProgram(name, program).stream()
                .map(AclBinding::toFilter)
                .toList();
        Attempt.to("remove the access rules of " + name, () -> {
            log.access().admin().deleteAcls(rules).all().get();
            setQuota(program.principal(name), null);
            return name;
        });
        log.change("program " + name + " is removed", list -> list.withProgram(name, Optional.empty()));
        deleteTopic(name);
        FileTree.discard(secrets.folderOfProgram(name));
    }

    private void deleteTopic(String name) {
        Admin admin = log.access().admin();
        String topic = GatewayTopics.requestsOf(name);
        Attempt.to("delete the topic " + topic, () -> {
            if (admin.listTopics().names().get().contains(topic)) {
                admin.deleteTopics(List.of(topic)).all().get();
            }
            return topic;
        });
    }

    private Program known(String name) {
        return Optional.ofNullable(log.read().programs().get(name))
                .orElseThrow(() -> Failure.badInput("USER '" + name
                        + "': no program has this name. List the users with './holdfast security user list'"));
    }
}
