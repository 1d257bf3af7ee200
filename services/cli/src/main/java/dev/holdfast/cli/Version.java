package dev.holdfast.cli;

import dev.holdfast.cluster.release.Releases;
import picocli.CommandLine.IVersionProvider;

/** What {@code --version} says. */
final class Version implements IVersionProvider {

    @Override
    public String[] getVersion() {
        return new String[] {
            "holdfast " + Releases.CURRENT,
            "Java " + Runtime.version() + " (" + System.getProperty("java.home") + ")",
        };
    }
}
