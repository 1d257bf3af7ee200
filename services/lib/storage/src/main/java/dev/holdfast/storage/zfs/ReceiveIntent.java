package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.GuestState.Snap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is about to be received, filed before the first byte of it: so that a snapshot which arrived just before a cut
 * is known for what it is afterwards.
 *
 * @param children with which alone it counts
 */
record ReceiveIntent(String guid, Identity identity, List<Child> children) {

    private static final int WORDS = 6;

    static ReceiveIntent of(StreamHead head) {
        return new ReceiveIntent(
                head.guid(), head.identity(), head.children().stream().map(StreamHead.Part::child).toList());
    }

    String encode() {
        return (guid + " " + identity.encode() + " " + Child.encode(children)).strip();
    }

    static Optional<ReceiveIntent> of(GuestState state) {
        return state.containerProperty(GuestState.RECEIVING).map(ReceiveIntent::decode);
    }

    private static ReceiveIntent decode(String text) {
        String[] words = text.split(" ", WORDS + 1);
        return new ReceiveIntent(
                words[0], Identity.decode(String.join(" ", List.of(words).subList(1, WORDS))),
                Child.decode(words.length > WORDS ? words[WORDS] : ""));
    }

    /** What is here of it, the volume's own first. */
    List<Snap> arrived(GuestState state) {
        return Stream.concat(Stream.of(guid), children.stream().map(Child::guid))
                .flatMap(expected -> state.byGuid(expected).stream())
                .toList();
    }

    boolean isWhole(List<Snap> arrived) {
        return arrived.size() == 1 + children.size();
    }
}
