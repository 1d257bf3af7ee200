package dev.holdfast.backup.restic;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetTrouble;
import dev.holdfast.core.backup.BackupFailure.Kind;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the reason of a failed run in its exit code and its remarks. Before 0.17, restic ends with 1 for every reason. */
final class Diagnosis {

    private static final String DAMAGE =
            "ciphertext verification failed|is damaged|invalid data returned|hash does not match|wrong hash"
                    + "|not found in (repo|index)|contains errors|<(data|index)/\\w+> does not exist"
                    + "|Load\\(<(data|index)/.*(no such file|EOF|416)"
                    + "|unexpected EOF|is too short|unable to load index|decompress|nonce is invalid";

    private final TargetTrouble trouble;
    private final String repository;
    private final String command;
    private final Run.Ending ending;

    Diagnosis(Target target, String repository, String command, Run.Ending ending) {
        this.trouble = new TargetTrouble(target);
        this.repository = repository;
        this.command = command;
        this.ending = ending;
    }

    boolean isLocked() {
        return !ending.isGood() && (ending.code() == 11 || says("repository is already locked"));
    }

    /** Empty if the run succeeded. restic may end with 0 although a path is missing, or it could not fetch or remove a snapshot. */
    Optional<BackupException> trouble() {
        if (ending.cut() != null) {
            return Optional.of(unreadSource(trouble.target().scrubbed(ending.cut())));
        }
        if (!ending.isGood() || command.equals("forget") && says("^unable to remove")) {
            return Optional.of(failure());
        }
        return ofSource()
                .or(() -> ending.remarks().stream()
                        .filter(line -> has(line, "^(could not load snapshot|Ignoring \")"))
                        .flatMap(line -> ofConnection(line).stream())
                        .findFirst());
    }

    private Optional<BackupException> ofSource() {
        return line("does not exist, skipping|cannot be accessed, skipping|all (target|source) directories/files do not exist")
                .map(Diagnosis::unreadSource);
    }

    static BackupException unreadSource(String detail) {
        return new BackupException(
                Kind.SOURCE,
                "The data to back up could not be read whole (" + detail
                        + "). Check this node's disk, then back up again");
    }

    /** What restic said last counts most: earlier remarks may be of a trouble that it overcame. */
    private BackupException failure() {
        if (ending.verdict() == Watch.Verdict.SILENT) {
            return trouble.silent(trouble.target().options().silence());
        }
        if (isLocked()) {
            return trouble.locked(repository);
        }
        if (ending.code() == 12 || says("wrong password or no key found")) {
            return trouble.wrongPassword(repository);
        }
        if (ending.code() == 3 && command.equals("backup")) {
            return unreadSource(summary());
        }
        return ending.remarks().reversed().stream()
                .flatMap(line -> ofConnection(line).or(() -> ofStorage(line)).stream())
                .findFirst()
                .or(() -> ending.code() == 10 ? Optional.of(trouble.noRepository(repository)) : ofSource())
                .orElseGet(() -> trouble.of(
                        Kind.OTHER,
                        "could not be used: 'restic " + command + "' on " + repository + " ended with code "
                                + ending.code() + " (" + summary()
                                + "). Check the target with: holdfast backup target check " + trouble.target()));
    }

    private Optional<BackupException> ofConnection(ResticStderr.Line line) {
        if (has(line, "connection refused")) {
            return Optional.of(trouble.refused());
        }
        if (has(line, "\\(401\\)|config.*\\(403\\)")) {
            return Optional.of(trouble.loginRefused());
        }
        if (has(line, "x509: ")) {
            return Optional.of(trouble.badCertificate());
        }
        Matcher network = Pattern.compile(
                        "no such host|no route to host|network is unreachable|i/o timeout|connection reset|broken pipe"
                                + "|TLS handshake timeout|request timeout|HTTP response to HTTPS client"
                                + "|dial tcp.*|(?<=\": )EOF|\\(50[234]\\)")
                .matcher(line.written());
        return network.find()
                ? Optional.of(trouble.unreachable(trouble.target().scrubbed(network.group())))
                : Optional.empty();
    }

    private Optional<BackupException> ofStorage(ResticStderr.Line line) {
        if (has(line, "no space left on device|disk quota exceeded")) {
            // A server's words never come through, so such a line is about a folder of this machine.
            return Optional.of(
                    line.written().contains(trouble.target().place() + "/") ? trouble.full() : noRoomHere(line));
        }
        if (has(line, "\\(507\\)")) {
            return Optional.of(trouble.full());
        }
        if (has(line, "\\(500\\)") && (command.equals("init") || has(line, "Save\\(|unable to (save|create lock)"))) {
            return Optional.of(trouble.cannotStore());
        }
        if (has(line, "\\(403\\)")) {
            // A full disk may leave a part of the file. An append-only server then refuses the next try, as it would
            // overwrite that.
            return Optional.of(says("Save\\(.*\\(50[07]\\)") ? trouble.cannotStore() : trouble.forbidden());
        }
        if (has(line, "repository does not exist|unable to open config file.*(does not exist|no such file)")) {
            return Optional.of(trouble.noRepository(repository));
        }
        if (has(line, "no matching ID found|<snapshot/\\w+> does not exist|snapshots/\\w+: no such file")) {
            return Optional.of(trouble.of(
                    Kind.DAMAGED,
                    "does not have that backup of " + repository
                            + ". It may have been thinned out. Choose another one"));
        }
        return has(line, DAMAGE) ? Optional.of(trouble.damaged(repository, line.shown())) : Optional.empty();
    }

    private static BackupException noRoomHere(ResticStderr.Line line) {
        return new BackupException(
                Kind.OTHER, "A disk of this host is full (" + line + "). Make room there, then try again");
    }

    private String summary() {
        List<String> all = ending.shown();
        return all.isEmpty() ? "no message" : all.size() == 1 ? all.getFirst() : all.getFirst() + "; " + all.getLast();
    }

    private boolean says(String pattern) {
        return line(pattern).isPresent();
    }

    private Optional<String> line(String pattern) {
        return ending.remarks().stream()
                .filter(line -> has(line, pattern))
                .map(ResticStderr.Line::shown)
                .findFirst();
    }

    private static boolean has(ResticStderr.Line line, String pattern) {
        return Pattern.compile(pattern).matcher(line.written()).find();
    }
}
