package dev.holdfast.view.output;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntSupplier;

/**
 * How this installation is called. Texts are written for a checkout of the sources: {@code ./holdfast}, {@code infra/examples}.
 */
public final class Wording {

    private static final String EXAMPLES = "infra/examples/";
    private static final Path OF_THE_PACKAGE = Path.of("/usr/share/doc/holdfast/examples");
    private static final boolean IS_CHECKOUT = isCheckout(System.getProperty("holdfast.home"));

    /** For a command that a node runs: a node does not know how it was installed. */
    private static final ScopedValue<Boolean> IS_CALLED_IN_CHECKOUT = ScopedValue.newInstance();

    private Wording() {}

    /** Runs that with the wording of the installation in that folder. */
    public static int as(String home, IntSupplier command) {
        return ScopedValue.where(IS_CALLED_IN_CHECKOUT, isCheckout(home)).call(command::getAsInt);
    }

    /** The text as it is right here. */
    public static String here(String text) {
        return IS_CALLED_IN_CHECKOUT.orElse(IS_CHECKOUT) ? text : installed(text);
    }

    /** The text with its first letter in upper case. */
    public static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** Whether the Debian package runs its nodes as units of systemd. */
    public static boolean hasUnits() {
        return !IS_CALLED_IN_CHECKOUT.orElse(IS_CHECKOUT) && Files.isDirectory(OF_THE_PACKAGE);
    }

    static boolean isCheckout(String home) {
        return home == null || Files.exists(Path.of(home, "pom.xml"));
    }

    static String installed(String text) {
        return text.replaceAll("\\./holdfast(?![-_])", "holdfast").replace(EXAMPLES, OF_THE_PACKAGE + "/");
    }
}
