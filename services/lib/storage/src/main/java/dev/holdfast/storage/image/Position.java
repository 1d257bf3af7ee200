package dev.holdfast.storage.image;

import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.BlockHashes;
import dev.holdfast.storage.manifest.Entry.Image;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How far a stream of images has come. The images before {@code image} are whole, and so are the first pages of that one.
 *
 * @param image its place in the manifest
 * @param dataBytes of that image, with those pages new and the others as in its base
 */
@NullMarked
public record Position(int image, int pages, long dataBytes) {
    public static final Position START = new Position(0, 0, 0);

    public boolean isAfter(Position other) {
        return image == other.image ? pages > other.pages : image > other.image;
    }

    /** What is left of those deltas. */
    public List<ImageDelta> rest(List<ImageDelta> deltas) {
        List<ImageDelta> rest = new ArrayList<>();
        for (ImageDelta delta : deltas) {
            Image whole = delta.image();
            if (rest.size() < image) {
                rest.add(new ImageDelta(delta.store(), whole, whole));
            } else if (rest.size() == image && pages > 0) {
                rest.add(new ImageDelta(delta.store(), mixed(whole, delta.base()), whole));
            } else {
                rest.add(delta);
            }
        }
        return rest;
    }

    /** The parts of those images that have arrived, with holes for the rest. */
    public List<Image> arrived(List<Image> images) {
        List<Image> arrived = new ArrayList<>(images.subList(0, Math.min(image, images.size())));
        if (image < images.size()) {
            arrived.add(mixed(images.get(image), Image.empty(images.get(image).path())));
        }
        return arrived;
    }

    private Image mixed(Image next, Image base) {
        int count = Image.pageCount(next.size());
        BlockHashes.Builder ids = new BlockHashes.Builder(count);
        for (int page = 0; page < count; page++) {
            BlockHash id = page < pages ? next.page(page) : base.page(page);
            if (!id.equals(BlockHash.HOLE)) {
                ids.set(page, id.bytes());
            }
        }
        return new Image(next.path(), next.attributes(), next.size(), dataBytes, ids.build());
    }
}
