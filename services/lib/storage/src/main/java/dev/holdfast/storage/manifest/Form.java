package dev.holdfast.storage.manifest;

/** How much a snapshot keeps of a volume, and with it how its manifest is written. Both can always be read. */
public enum Form {

    /**
     * What the first release can read: names in UTF-8, nine bits of the mode, the time of the last change, and content.
     * A hard link is one more file, a hole is zeros, and a pipe is left out.
     */
    PLAIN(0x48464d414e490001L),

    /** All that {@link Entry} has. */
    COMPLETE(0x48464d414e490002L);

    private final long magic;

    Form(long magic) {
        this.magic = magic;
    }

    /** The first eight bytes of a manifest. */
    long magic() {
        return magic;
    }

    /** @throws InvalidManifest if a manifest of this release never begins so */
    static Form of(long magic) throws InvalidManifest {
        for (Form form : values()) {
            if (form.magic == magic) {
                return form;
            }
        }
        throw new InvalidManifest("manifest: unknown version. Was it written by a newer release of Holdfast?");
    }
}
