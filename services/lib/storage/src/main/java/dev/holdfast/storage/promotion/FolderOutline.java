package dev.holdfast.storage.promotion;

import dev.holdfast.host.file.FolderCheck;
import java.io.IOException;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What a volume holds, as far as that is known without a walk through its subfolders.
 *
 * @param identity of the folder itself
 * @param names how many are directly in it
 * @param sizes of the machine's files; 0 for one that is missing
 */
@NullMarked
record FolderOutline(Object identity, long names, Map<String, Long> sizes) {

    static FolderOutline of(FolderCheck folder, List<String> files) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        for (String file : files) {
            sizes.put(
                    file,
                    folder.find(file)
                            .filter(BasicFileAttributes::isRegularFile)
                            .map(BasicFileAttributes::size)
                            .orElse(0L));
        }
        return new FolderOutline(folder.requireReadable(), folder.countNames(), sizes);
    }

    boolean hasLostNothingSince(FolderOutline earlier) {
        return identity.equals(earlier.identity)
                && names >= earlier.names
                && earlier.sizes.entrySet().stream()
                        .allMatch(file -> sizes.getOrDefault(file.getKey(), 0L) >= file.getValue());
    }
}
