package dev.holdfast.storage.zfs;

import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.zfs.command.ZfsCapabilities;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Everything ZFS said of one guest at one moment. */
final class GuestState {

    static final String SNAPSHOT = "holdfast:snapshot";
    static final String CHILDREN = "holdfast:children";
    static final String ORIGIN = "holdfast:origin";
    static final String ASIDE = "holdfast:aside";
    static final String COMMON = "holdfast:common";
    static final String RECEIVING = "holdfast:receiving";
    static final String TOKEN = "receive_resume_token";

    private static final List<String> EVERYWHERE = List.of(
            "type", "guid", "origin", "createtxg", "mounted", "mountpoint", "canmount", "readonly", "userrefs", "used",
            "usedbydataset", "referenced", "available", SNAPSHOT, CHILDREN, ORIGIN, ASIDE, COMMON, RECEIVING);

    private final String container;
    private final Listing listing;
    private final Map<String, Dataset> datasets;
    private final List<Snap> snapshots;
    private final List<Mark> marks;
    private final Map<String, Snap> byGuid = new HashMap<>();
    /** GUIDs of snapshots that carry an identity, even if a child of them is gone. */
    private final Set<String> identified = new HashSet<>();
    /** GUIDs of the snapshots of children that these name. */
    private final Set<String> ofChildren = new HashSet<>();

    /** @param properties what was asked for; absent ones are not in it */
    record Dataset(String name, Map<String, String> properties) {

        Optional<String> property(String property) {
            return Optional.ofNullable(properties.get(property));
        }

        /** Name of the snapshot it is a clone of. */
        Optional<String> origin() {
            return property("origin");
        }

        boolean is(String property, String value) {
            return value.equals(properties.get(property));
        }

        long bytes(String property) {
            return property(property).map(Long::parseLong).orElse(0L);
        }

        boolean isEncrypted() {
            return property("encryption").filter(cipher -> !cipher.equals("off")).isPresent();
        }

        /** A block device, not files. */
        boolean isBlockDevice() {
            return is("type", "volume");
        }
    }

    /**
     * A snapshot as ZFS knows it.
     *
     * @param referenced bytes, with those of its children
     * @param identity empty if it is none of ours, or not complete
     * @param children of the volume when it was taken; here too, unless somebody destroyed one
     */
    record Snap(
            String dataset, String name, String guid, long createdTxg, int holds, long referenced,
            Optional<Identity> identity, List<Child> children) {

        String fullName() {
            return dataset + "@" + name;
        }

        boolean looksLikeOurs() {
            return name.startsWith("hf-");
        }

        private Snap incomplete() {
            return new Snap(dataset, name, guid, createdTxg, holds, referenced, Optional.empty(), children);
        }

        private Snap withReferenced(long bytes) {
            return new Snap(dataset, name, guid, createdTxg, holds, bytes, identity, children);
        }

        StoredSnapshot stored() {
            return new StoredSnapshot(identity.orElseThrow().snapshot(guid), referenced, OptionalInt.empty());
        }
    }

    /** A bookmark: what is left of a snapshot when that goes. */
    record Mark(String dataset, String name, String guid, long createdTxg) {

        String fullName() {
            return dataset + "#" + name;
        }

        boolean looksLikeOurs() {
            return name.startsWith("hf-");
        }
    }

    /**
     * What an increment can build on.
     *
     * @param argument as {@code zfs send -i} takes it
     * @param snapshot empty if there is only a bookmark of it
     */
    record Base(String guid, long createdTxg, String argument, Optional<Snap> snapshot) {

        static Base of(Snap snapshot) {
            return new Base(snapshot.guid(), snapshot.createdTxg(), "@" + snapshot.name(), Optional.of(snapshot));
        }

        static Base of(Mark mark) {
            return new Base(mark.guid(), mark.createdTxg(), "#" + mark.name(), Optional.empty());
        }
    }

    private GuestState(String container, Listing listing) {
        this.container = container;
        this.listing = listing;
        this.datasets = listing.datasets();
        this.marks = listing.marks();
        for (Snap snapshot : listing.snapshots()) {
            byGuid.put(snapshot.guid(), snapshot);
            if (snapshot.identity().isPresent()) {
                identified.add(snapshot.guid());
                snapshot.children().forEach(child -> ofChildren.add(child.guid()));
            }
        }
        this.snapshots = listing.snapshots().stream().map(this::withChildren).toList();
        snapshots.forEach(snapshot -> byGuid.put(snapshot.guid(), snapshot));
    }

    /** The properties to ask for. */
    static String wanted(ZfsCapabilities can) {
        String wanted = String.join(",", EVERYWHERE);
        wanted += can.resumeTokens() ? "," + TOKEN : "";
        return can.encryption() ? wanted + ",encryption" : wanted;
    }

    /** @param lines of {@code zfs get -Hp -r -o name,property,value,source}; none if there is nothing of the guest */
    static GuestState parse(String container, List<String> lines) {
        return new GuestState(container, Listing.parse(lines));
    }

    /** As it is once these are destroyed. @param guids of snapshots */
    GuestState without(Collection<String> guids) {
        List<Snap> left = listing.snapshots().stream().filter(snapshot -> !guids.contains(snapshot.guid())).toList();
        return guids.isEmpty() ? this : new GuestState(container, new Listing(listing.datasets(), left, listing.marks()));
    }

    private Snap withChildren(Snap snapshot) {
        if (snapshot.children().isEmpty()) {
            return snapshot;
        }
        List<Snap> found = snapshot.children().stream()
                .flatMap(child -> Optional.ofNullable(byGuid.get(child.guid())).stream())
                .toList();
        return found.size() < snapshot.children().size()
                ? snapshot.incomplete()
                : snapshot.withReferenced(
                        snapshot.referenced() + found.stream().mapToLong(Snap::referenced).sum());
    }

    boolean exists() {
        return !datasets.isEmpty();
    }

    Optional<String> containerProperty(String property) {
        return Optional.ofNullable(datasets.get(container)).flatMap(found -> found.property(property));
    }

    /** @param part what comes behind the guest's name, for example {@code live} */
    Optional<Dataset> part(String part) {
        return Optional.ofNullable(datasets.get(container + "/" + part));
    }

    Optional<Dataset> dataset(String name) {
        return Optional.ofNullable(datasets.get(name));
    }

    /** The guest's datasets whose last name begins so, by name. */
    List<Dataset> partsBeginning(String prefix) {
        return datasets.values().stream()
                .filter(dataset -> dataset.name().startsWith(container + "/" + prefix)
                        && isPart(dataset.name()))
                .toList();
    }

    Dataset partOf(Snap snapshot) {
        return datasets.get(snapshot.dataset());
    }

    /** Whether it is a dataset of the layout, and no child of one. */
    private boolean isPart(String dataset) {
        return dataset.startsWith(container + "/") && dataset.indexOf('/', container.length() + 1) < 0;
    }

    /** Everything below a dataset, parents first. */
    List<Dataset> children(Dataset dataset) {
        return datasets.values().stream()
                .filter(child -> child.name().startsWith(dataset.name() + "/"))
                .sorted(Comparator.comparing(Dataset::name))
                .toList();
    }

    /** A dataset and everything below it, parents first. */
    List<Dataset> tree(Dataset dataset) {
        return Stream.concat(Stream.of(dataset), children(dataset).stream()).toList();
    }

    /** A complete snapshot and those of its children, parents first. */
    List<Snap> tree(Snap snapshot) {
        return Stream.concat(Stream.of(snapshot), snapshot.children().stream().map(child -> byGuid.get(child.guid())))
                .toList();
    }

    /** The child's snapshot, in whichever dataset it is by now. */
    Optional<Snap> snapshot(Child child) {
        return Optional.ofNullable(byGuid.get(child.guid()));
    }

    /** What a snapshot becomes that has just been given its identity. */
    StoredSnapshot stored(Snap snapshot, Identity identity, List<Child> children) {
        long bytes = snapshot.referenced()
                + children.stream().mapToLong(child -> byGuid.get(child.guid()).referenced()).sum();
        return new StoredSnapshot(identity.snapshot(snapshot.guid()), bytes, OptionalInt.empty());
    }

    /** Whether it lies in a child dataset. */
    boolean isOfChild(Snap snapshot) {
        return !isPart(snapshot.dataset());
    }

    /** Whether it counts, or counted, by itself or with the snapshot of a volume. */
    private boolean isKnown(Snap snapshot) {
        return identified.contains(snapshot.guid()) || ofChildren.contains(snapshot.guid());
    }

    /**
     * Whether it is what a snapshot of a child is without one of its volume: what was begun, or is left. A child that was
     * in the way of another became a branch.
     */
    boolean isOrphan(Snap snapshot) {
        boolean place = isOfChild(snapshot) || snapshot.dataset().startsWith(container + "/" + GuestDatasets.BRANCH);
        return place && snapshot.looksLikeOurs() && !isKnown(snapshot);
    }

    /** Whether it was taken or begun, and never came to count; one that counted and has lost a child is not. */
    boolean isUnfinished(Snap snapshot) {
        return snapshot.looksLikeOurs() && !isKnown(snapshot);
    }

    Optional<Snap> snapshotNamed(String fullName) {
        return snapshots.stream().filter(snapshot -> snapshot.fullName().equals(fullName)).findFirst();
    }

    Optional<Snap> byGuid(String guid) {
        return Optional.ofNullable(byGuid.get(guid));
    }

    /** Every snapshot, of ours or not, in the order in which they came into being. */
    List<Snap> snapshots() {
        return snapshots;
    }

    List<Snap> snapshotsOf(Dataset dataset) {
        return snapshots.stream().filter(snap -> snap.dataset().equals(dataset.name())).toList();
    }

    /** The youngest snapshot of a dataset, of ours or not: what an increment to it has to build on. */
    Optional<Snap> head(Dataset dataset) {
        List<Snap> all = snapshotsOf(dataset);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
    }

    /** The youngest complete snapshot of a dataset. */
    Optional<Snap> completeHead(Dataset dataset) {
        return snapshotsOf(dataset).stream().filter(snap -> snap.identity().isPresent()).reduce((one, next) -> next);
    }

    /** Complete snapshots, by epoch and sequence. */
    List<Snap> complete() {
        return snapshots.stream()
                .filter(snap -> snap.identity().isPresent())
                .sorted(Comparator.comparing(Snap::stored))
                .toList();
    }

    Optional<Snap> find(String guid) {
        return complete().stream().filter(snap -> snap.guid().equals(guid)).findFirst();
    }

    /** Every bookmark, of ours or not, in the order in which their snapshots came into being. */
    List<Mark> marks() {
        return marks;
    }

    /**
     * What an increment to this one can build on, newest first: complete snapshots, and bookmarks of others. Which
     * children a volume had, and under which paths, no bookmark says: for one that has some it is no base.
     */
    List<Base> bases(Snap wanted) {
        List<Base> here = snapshotsOf(partOf(wanted)).stream()
                .filter(snap -> snap.identity().isPresent())
                .map(Base::of)
                .toList();
        Set<String> known = here.stream().map(Base::guid).collect(Collectors.toSet());
        Stream<Base> gone = marks.stream()
                .filter(mark -> wanted.children().isEmpty())
                .filter(mark -> mark.dataset().equals(wanted.dataset()) && known.add(mark.guid()))
                .map(Base::of);
        return Stream.concat(here.stream(), gone)
                .filter(base -> base.createdTxg() < wanted.createdTxg())
                .sorted(Comparator.comparingLong(Base::createdTxg).reversed())
                .toList();
    }

    /**
     * What an increment of one child can build on, if that of its volume builds on a base; empty if it has to be sent
     * whole. On the other side it lies under the path that it had then: one that was renamed since is another child.
     */
    Optional<Base> baseOfChild(Child child, Base base) {
        Snap wanted = snapshot(child).orElseThrow();
        return base.snapshot().stream()
                .flatMap(volume -> volume.children().stream())
                .filter(known -> known.path().equals(child.path()))
                .flatMap(known -> snapshot(known).stream())
                .filter(known -> known.dataset().equals(wanted.dataset()) && known.createdTxg() < wanted.createdTxg())
                .findFirst()
                .map(Base::of);
    }

    /** Names of snapshots that something was cloned from. */
    Set<String> origins() {
        Set<String> origins = new HashSet<>();
        datasets.values().forEach(dataset -> dataset.origin().ifPresent(origins::add));
        return origins;
    }
}
