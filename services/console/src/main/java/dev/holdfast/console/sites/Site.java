package dev.holdfast.console.sites;

import java.net.URI;
import java.nio.file.Path;
import java.time.ZoneId;

/**
 * One entry of sites.yaml.
 *
 * @param clusterYaml null if the entry is broken
 * @param user null if none is named, as are the password file, the time zone and the address of the console
 * @param problem what is wrong with the entry; empty if nothing is
 */
record Site(String label, Path clusterYaml, String user, Path passwordFile, ZoneId zone, URI console, String problem) {

    static Site broken(String label, String problem) {
        return new Site(label, null, null, null, null, null, problem);
    }

    boolean isBroken() {
        return !problem.isEmpty();
    }
}
