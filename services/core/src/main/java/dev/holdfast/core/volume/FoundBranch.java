package dev.holdfast.core.volume;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names of branches that a node keeps without an order, because it found that they would be lost. */
public final class FoundBranch {

    private static final Pattern OF_RESTORE = Pattern.compile("before-(restore|rollback|takeover)(-\\d+)?");
    private static final Pattern DISPLACED = Pattern.compile("\\d{1,18}-(replaced|changed)(-\\d+)?");
    private static final Pattern NAME = Pattern.compile("(?<epoch>\\d{1,18})-newer(-\\d+)?|older-disk(-\\d+)?|"
            + OF_RESTORE + "|" + DISPLACED);

    private FoundBranch() {}

    /** Of a replica that is newer than what the owner of that epoch began with. */
    public static String newerThan(long epoch) {
        return epoch + "-newer";
    }

    /** Of the live volume whose place the promotion under that epoch took. */
    public static String replacedBy(long epoch) {
        return epoch + "-replaced";
    }

    /** Whether a promotion replaced it, or it is a ZFS replica that somebody wrote to. These are listed since rules 4. */
    public static boolean isDisplaced(String aside) {
        return DISPLACED.matcher(aside).matches();
    }

    /** Of a volume on a disk that went back. */
    public static String ofOlderDisk() {
        return "older-disk";
    }

    /** Of data from the cluster before a takeover, with which the guest did not go on. */
    public static String ofTakeover() {
        return "before-takeover";
    }

    /** Of what restored data has replaced. */
    public static String ofRestore() {
        return "before-restore";
    }

    public static boolean isOne(String aside) {
        return NAME.matcher(aside).matches();
    }

    /** Whether a restore or a rollback replaced it, or it is displaced. It lies beside the live volume of its node. */
    public static boolean isOfRestore(String aside) {
        return OF_RESTORE.matcher(aside).matches() || isDisplaced(aside);
    }

    /** The epoch whose owner began with less; 0 if it is none of these. */
    public static long epochOf(String aside) {
        Matcher name = NAME.matcher(aside);
        return name.matches() && name.group("epoch") != null ? Long.parseLong(name.group("epoch")) : 0;
    }
}
