package dev.holdfast.console.sites;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.security.ClusterSecrets;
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

    /** The same site, with its cluster.yaml and its login in that folder. */
    Site in(ClusterFolder folder) {
        String name = user == null && passwordFile != null ? ClusterSecrets.AUDITOR : user;
        return new Site(label, folder.clusterYaml(), name, null, zone, console, problem);
    }

    boolean isBroken() {
        return !problem.isEmpty();
    }
}
