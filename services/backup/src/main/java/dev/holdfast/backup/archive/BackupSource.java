package dev.holdfast.backup.archive;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import java.nio.file.Path;
import java.util.List;

/** What a proof needs of an {@link Archive}, which documents each call. */
public interface BackupSource {

    List<Archive.Listed> list() throws BackupException, InterruptedException;

    Archive.Contents open(String id) throws BackupException, InterruptedException;

    void restore(Archive.Contents backup, Path folder, Progress progress) throws BackupException, InterruptedException;
}
