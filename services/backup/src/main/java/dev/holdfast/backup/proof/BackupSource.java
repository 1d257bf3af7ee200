package dev.holdfast.backup.proof;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.archive.Archive;
import java.nio.file.Path;
import java.util.List;

/** What a proof needs of an {@link Archive}, which documents each call. */
interface BackupSource {

    List<Archive.Listed> list() throws BackupException, InterruptedException;

    Archive.Contents open(String id) throws BackupException, InterruptedException;

    void restore(Archive.Contents backup, Path folder, Progress progress) throws BackupException, InterruptedException;

    static BackupSource of(Archive archive) {
        return new BackupSource() {
            @Override
            public List<Archive.Listed> list() throws BackupException, InterruptedException {
                return archive.list();
            }

            @Override
            public Archive.Contents open(String id) throws BackupException, InterruptedException {
                return archive.open(id);
            }

            @Override
            public void restore(Archive.Contents backup, Path folder, Progress progress)
                    throws BackupException, InterruptedException {
                archive.restore(backup, folder, progress);
            }
        };
    }
}
