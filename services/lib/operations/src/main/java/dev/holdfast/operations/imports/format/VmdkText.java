package dev.holdfast.operations.imports.format;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.holdfast.view.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text in or beside a VMDK that says which files the disk consists of, and whether it needs the disk it was made from. */
final class VmdkText {

    private static final Pattern EXTENT =
            Pattern.compile("(?m)^\\s*(RW|RDONLY|NOACCESS)\\s+[0-9]+\\s+([A-Z]+)(\\s+\"([^\"\\r\\n]*)\")?");
    private static final Pattern PARENT = Pattern.compile("(?im)^\\s*parentCID\\s*=\\s*([0-9a-f]+)");
    private static final Pattern PLAIN_NAME = Pattern.compile("[^/\\\\:]+");
    private static final String NO_PARENT = "ffffffff";

    private VmdkText() {}

    /**
     * Refuses what is no whole disk.
     *
     * @param beside whether its data lies in files beside it; else in the same file
     */
    static void check(Path file, String text, boolean beside) {
        Matcher parent = PARENT.matcher(text);
        if (parent.find() && !parent.group(1).equalsIgnoreCase(NO_PARENT)) {
            throw Failure.badInput(file + ": holds only the changes since a snapshot, or is a linked clone. Delete the snapshots"
                    + " in VMware, or export the machine as OVF, then import that");
        }
        if (beside) {
            for (Matcher extent = EXTENT.matcher(text); extent.find();) {
                if (!extent.group(2).equals("ZERO")) {
                    requireBeside(file, extent.group(4));
                }
            }
        }
    }

    private static void requireBeside(Path file, String extent) {
        if (extent == null || !PLAIN_NAME.matcher(extent).matches() || extent.equals("..")) {
            throw Failure.badInput("%s: names '%s' as a part of the disk: must be a file in the same folder".formatted(file, extent));
        }
        if (!Files.isRegularFile(file.toAbsolutePath().resolveSibling(extent), NOFOLLOW_LINKS)) {
            throw Failure.badInput("%s: its part %s is missing: copy it into the same folder".formatted(file, extent));
        }
    }
}
