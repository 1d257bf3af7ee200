package dev.holdfast.view.backup;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.TopicTail;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The backups, failed backups and proofs that {@code cluster.events} knows. For one thread. */
public final class BackupLedger {

    /** So many backups, failures and proofs are held together: about 60 MiB. */
    public static final int MOST = 150_000;

    /** The secrets of so many specifications are masked. */
    private static final int MOST_DECLARATIONS = 1_000;

    private final Filter filter;
    private final int most;
    private final Deque<Decision> declarations = new ArrayDeque<>();
    private final SortedSet<String> declared = new TreeSet<>();
    private final SortedMap<String, Account> accounts = new TreeMap<>();
    private final Map<String, String> names = new HashMap<>();
    private int held;
    private Instant clusterBegan;
    private Aliases aliases = Aliases.NONE;

    /** In a reading by parts: the first name that belongs to this part; null in a whole reading. */
    private final String floor;

    /** The first name that is left to the next part; null if none is. */
    private String ceiling;

    /**
     * What is wanted. Times are those at which the log took a decision.
     *
     * @param guests empty for all
     * @param from included
     * @param until not included
     */
    public record Filter(Set<String> guests, Instant from, Instant until) {

        public static final Filter ALL = new Filter(Set.of(), Instant.EPOCH, Instant.MAX);

        public Filter {
            guests = Set.copyOf(guests);
        }

        /** All that is known of a guest; of all guests for null. */
        public static Filter of(String guest) {
            return guest == null ? ALL : new Filter(Set.of(guest), Instant.EPOCH, Instant.MAX);
        }

        public Filter between(Instant begin, Instant end) {
            return new Filter(guests, begin, end);
        }

        boolean wants(String guest) {
            return guests.isEmpty() || guests.contains(guest);
        }
    }

    /**
     * A result with the decision that filed it.
     *
     * @param decision the number that {@code why} takes
     * @param at when the log took it
     */
    public record Filed<T>(String guest, long decision, Instant at, T what) {}

    /**
     * The end of a guest whose data no later guest of its name has taken over.
     *
     * @param keep the guest's last; null if it is not known
     */
    public record Removal(long decision, BackupKeep keep) {}

    /**
     * A backup and its proofs, oldest first.
     *
     * @param backup without its replica, its remarks and the names of what it lacks
     * @param requested whether a person asked for it
     * @param repository the storage name of the guest that it was made of
     * @param removal of that guest; null while it exists
     */
    public record Entry(
            String guest,
            long decision,
            Backup backup,
            boolean requested,
            List<Filed<Proof>> proofs,
            String repository,
            Removal removal) {

        /** The last proof that passed or failed. One that was not tried to its end says nothing. */
        public Optional<Proof> verdict() {
            return proofs.reversed().stream()
                    .map(Filed::what)
                    .filter(proof -> proof.verdict() != Proof.Verdict.NOT_PROVEN)
                    .findFirst();
        }
    }

    private static final class Account {
        private final List<Filed<Backup>> backups = new ArrayList<>();
        private final List<Filed<Proof>> proofs = new ArrayList<>();
        private final List<Filed<BackupFailure>> failures = new ArrayList<>();
        private final Set<String> requested = new HashSet<>();
        private final Map<Long, String> repositories = new HashMap<>();
        private final NavigableMap<Long, Removal> removals = new TreeMap<>();
        private BackupPolicy policy;
        private Instant ended;
    }

    /** An empty one, to be told of decisions. */
    public BackupLedger(Filter filter) {
        this(filter, MOST, null);
    }

    BackupLedger(Filter filter, int most, String floor) {
        this.filter = filter;
        this.most = most;
        this.floor = floor;
    }

    /**
     * Reads the log from the beginning of the period.
     *
     * @throws Failure if the log does not answer, or more than {@link #MOST} records are wanted
     */
    public static BackupLedger read(ClusterAccess access, Filter filter) {
        BackupLedger ledger = new BackupLedger(filter);
        ledger.fill(access);
        return ledger;
    }

    /**
     * As {@link #read}, for any number of guests: each part holds the next guests by name, as many as fit, and takes one reading.
     *
     * @throws Failure if the log does not answer, or one guest has more than {@link #MOST} records
     */
    public static void inParts(ClusterAccess access, Filter filter, Consumer<BackupLedger> each) {
        inParts(filter, MOST, part -> part.fill(access), each);
    }

    static void inParts(Filter filter, int most, Consumer<BackupLedger> fill, Consumer<BackupLedger> each) {
        String next = "";
        while (next != null) {
            BackupLedger part = new BackupLedger(filter, most, next);
            fill.accept(part);
            each.accept(part);
            next = part.ceiling;
        }
    }

    /** Files each decision under the newest name of its guest. To be called before the first one. */
    public BackupLedger following(Aliases renames) {
        aliases = renames;
        return this;
    }

    private void fill(ClusterAccess access) {
        new StateReader(access)
                .read()
                .ifPresent(present -> following(present.state().storage().names()));
        Set<String> renamed = aliases.all().stream()
                .flatMap(alias -> Stream.of(alias.guest(), alias.storedAs()))
                .collect(Collectors.toSet());
        try (TopicTail tail = access.tail(TopicCatalogue.CLUSTER_EVENTS)) {
            tail.onlyKeys(key -> covers(key) || renamed.contains(key) || key.equals(Finding.CLUSTER))
                    .fromTime(filter.from())
                    .readToEnd(received -> {
                        if (Occurrence.of(received).orElse(null) instanceof Occurrence.Decided decided) {
                            see(decided.decision(), decided.at());
                        }
                    });
        }
    }

    /** Whether this ledger would hold that guest's records. */
    public boolean covers(String guest) {
        return filter.wants(guest)
                && (floor == null || guest.compareTo(floor) >= 0)
                && (ceiling == null || guest.compareTo(ceiling) < 0);
    }

    /** To be told of each decision, the oldest first. */
    public void see(Decision decision, Instant at) {
        if (at.isBefore(filter.from()) || !at.isBefore(filter.until())) {
            return;
        }
        long number = decision.sequence();
        if (number == 1) {
            clusterBegan = at;
        }
        String repository = aliases.storageName(decision.event().entity(), number);
        String guest = aliases.guestOf(repository);
        if (!covers(guest)) {
            return;
        }
        switch (decision.event()) {
            case BackupEvent.BackupFiled filed -> {
                if (filed.commandId() != null) {
                    account(guest).requested.add(filed.backup().id());
                }
                if (!repository.equals(guest)) {
                    account(guest).repositories.put(number, name(repository));
                }
                add(account(guest).backups, new Filed<>(name(guest), number, at, slim(filed.backup())));
            }
            case BackupEvent.ProofFiled filed ->
                add(account(guest).proofs, new Filed<>(name(guest), number, at, filed.proof()));
            case BackupEvent.BackupFailureFiled filed ->
                add(account(guest).failures, new Filed<>(name(guest), number, at, filed.failure()));
            case GuestEvent.GuestDeclared declaration -> {
                remember(decision);
                given(guest, declaration.spec().backup(), at);
            }
            case GuestEvent.GuestRemoved _ -> {
                given(guest, null, at);
                known(guest)
                        .removals
                        .put(
                                number,
                                new Removal(
                                        number,
                                        policy(guest).map(BackupPolicy::keep).orElse(null)));
            }
            case GuestEvent.DataTakenOver _ -> known(guest).removals.pollLastEntry();
            default -> {}
        }
    }

    private void remember(Decision declaration) {
        declarations.addLast(declaration);
        if (declarations.size() > MOST_DECLARATIONS) {
            declarations.removeFirst();
        }
    }

    private void given(String guest, BackupPolicy policy, Instant at) {
        declared.add(guest);
        if (policy != null) {
            account(guest).policy = policy;
            account(guest).ended = null;
        } else if (accounts.containsKey(guest) && account(guest).ended == null) {
            account(guest).ended = at;
        }
    }

    /** Guests that were declared, changed or removed in the period, with or without {@code backup:}. */
    Set<String> declared() {
        return Set.copyOf(declared);
    }

    /** When the guest was removed or lost its {@code backup:}, if that was in the period and for good. */
    Optional<Instant> ended(String guest) {
        return Optional.ofNullable(known(guest).ended);
    }

    /** Empty unless the cluster was created in the period. */
    Optional<Instant> clusterBegan() {
        return Optional.ofNullable(clusterBegan);
    }

    /** Those secrets, with those of the present guests and of the specifications that were read. */
    public Secrets secrets(Secrets known, ClusterState state) {
        return known.with(List.copyOf(declarations), state);
    }

    public Filter filter() {
        return filter;
    }

    /** Those with a result or a {@code backup:} in the period, removed ones too, by name. */
    public List<String> guests() {
        return List.copyOf(accounts.keySet());
    }

    /** Oldest first. */
    public List<Entry> backups(String guest) {
        Map<String, List<Filed<Proof>>> proofs = proofs(guest).stream()
                .filter(proof -> proof.what().backup() != null)
                .collect(Collectors.groupingBy(proof -> proof.what().backup()));
        return known(guest).backups.stream()
                .map(filed -> new Entry(
                        guest,
                        filed.decision(),
                        filed.what(),
                        known(guest).requested.contains(filed.what().id()),
                        proofs.getOrDefault(filed.what().id(), List.of()),
                        known(guest).repositories.getOrDefault(filed.decision(), guest),
                        Optional.ofNullable(known(guest).removals.higherEntry(filed.decision()))
                                .map(Map.Entry::getValue)
                                .orElse(null)))
                .toList();
    }

    /** Oldest first, of every verdict. */
    public List<Filed<Proof>> proofs(String guest) {
        return List.copyOf(known(guest).proofs);
    }

    /** Backups that were not made, oldest first. */
    public List<Filed<BackupFailure>> failures(String guest) {
        return List.copyOf(known(guest).failures);
    }

    /** The last {@code backup:} that the guest was given in the period, also if it has none by now. */
    public Optional<BackupPolicy> policy(String guest) {
        return Optional.ofNullable(known(guest).policy);
    }

    private Account known(String guest) {
        return accounts.getOrDefault(guest, new Account());
    }

    private Account account(String guest) {
        return accounts.computeIfAbsent(guest, _ -> new Account());
    }

    private <T> void add(List<T> list, T result) {
        list.add(result);
        held++;
        while (held > most) {
            if (floor == null || accounts.size() == 1) {
                throw Failure.failed("the log has more than " + most
                        + " backups and proofs for this. Name a guest or a shorter period");
            }
            ceiling = accounts.lastKey();
            Account left = accounts.remove(ceiling);
            held -= left.backups.size() + left.proofs.size() + left.failures.size();
        }
    }

    private Backup slim(Backup backup) {
        return new Backup(
                backup.id(),
                name(backup.target()),
                name(backup.node()),
                null,
                backup.dataAt(),
                backup.at(),
                backup.files(),
                backup.bytes(),
                backup.added(),
                backup.first(),
                backup.took(),
                name(backup.engine()),
                "",
                backup.isIncomplete() ? "" : null);
    }

    private String name(String name) {
        return names.computeIfAbsent(name, same -> same);
    }
}
