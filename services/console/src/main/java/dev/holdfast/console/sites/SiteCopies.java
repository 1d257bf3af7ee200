package dev.holdfast.console.sites;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.console.login.FileCopier;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The copies of sites.yaml and of each site's files, for a console that runs as its own user. */
@NullMarked
public record SiteCopies(Path folder) {
    /** Copies the files of one site. */
    public interface Update {
        void run() throws IOException;
    }

    /**
     * Copies sites.yaml, and returns an update for each site.
     *
     * @throws Failure if the file as a whole is unusable
     */
    public List<Update> prepare(Path sitesYaml, FileCopier copier) throws IOException {
        if (copier.isInState(sitesYaml)) {
            throw Failure.badInput(sitesYaml + " names files that root reads, so the console must not be able to "
                    + "change it. Move it to a folder such as /etc/holdfast");
        }
        List<Site> sites = SitesFile.read(sitesYaml);
        copier.copy(sitesYaml, sitesYaml());
        return IntStream.range(0, sites.size())
                .filter(index -> !sites.get(index).isBroken())
                .<Update>mapToObj(index -> () -> copy(sites.get(index), folderOf(index), copier))
                .toList();
    }

    private static void copy(Site site, ClusterFolder to, FileCopier copier) throws IOException {
        Map<String, String> login = new HashMap<>();
        SiteProcess.setLogin(site, login);
        ClusterFolder from = new ClusterFolder(site.clusterYaml().resolveSibling(""));
        copier.copyCluster(SiteMain.read(site.clusterYaml()), from, login, to);
    }

    /** The sites, each with its copies in place of its files. */
    List<Site> read() {
        List<Site> sites = SitesFile.read(sitesYaml());
        return IntStream.range(0, sites.size())
                .mapToObj(index -> sites.get(index).isBroken()
                        ? sites.get(index)
                        : sites.get(index).in(folderOf(index)))
                .toList();
    }

    private Path sitesYaml() {
        return folder.resolve("sites.yaml");
    }

    private ClusterFolder folderOf(int index) {
        return new ClusterFolder(folder.resolve("site-" + (index + 1)));
    }
}
