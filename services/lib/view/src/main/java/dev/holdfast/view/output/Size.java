package dev.holdfast.view.output;

import dev.holdfast.core.guest.ByteSizeText;

/** Sizes for people: three figures are enough. */
public final class Size {

    private Size() {}

    /** {@code 512 B}, {@code 1.5 KiB}, {@code 20 MiB}. */
    public static String of(long bytes) {
        return ByteSizeText.rounded(bytes);
    }
}
