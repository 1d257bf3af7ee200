package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.ReplicationKey;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What the other machines have to know of a node that replicates over ssh. */
@Command(
        name = "ssh-key",
        description = {
            "Create a node's SSH key for replication and print the lines for other hosts.",
            "The authorized_keys line allows replication only. The known hosts line holds the key of this host's sshd. "
                    + "An existing key is kept.",
            "Run this on the node's host. It changes nothing outside the node's folder.",
        },
        footer = "  ./holdfast node ssh-key /var/lib/holdfast/a")
final class NodeSshKey extends Verb {

    @Parameters(paramLabel = "FOLDER/NODE", description = "The folder of the node, which holds its node.yaml.")
    private Path folder;

    @Option(
            names = "--host-key",
            paramLabel = "FILE",
            defaultValue = "/etc/ssh/ssh_host_ed25519_key.pub",
            description = "Public host key of this host's sshd. Default: ${DEFAULT-VALUE}")
    private Path hostKey;

    @Override
    public Integer call() {
        NodeFolder node = new NodeFolder(folder);
        if (!Files.exists(node.nodeYaml())) {
            throw Failure.badInput("no node in " + node.root() + ". Create the folders of a cluster with './holdfast init'");
        }
        try {
            show(ReplicationKey.of(ConfigFile.readNode(node.nodeYaml()), node));
            return ExitCode.OK;
        } catch (InvalidConfig unusable) {
            throw Failure.badInput(unusable.getMessage());
        } catch (IOException failed) {
            throw Failure.failed(failed.getMessage(), failed);
        }
    }

    private void show(ReplicationKey key) throws IOException {
        boolean made = key.make();
        String authorized = key.authorizedKeysLine();
        String known = key.knownHostsLine(hostKey);
        screen().result(
                """
                %s %s. On every other host add

                to authorized_keys of the replication account (replication.user in this node's node.yaml):
                %s

                to the known hosts file of its node (on this host it is %s):
                %s""".formatted(
                        made ? "Made" : "Found", key.privateKey(), authorized, key.knownHosts(), known),
                Fields.of("keyFile", key.privateKey().toString())
                        .and("made", made)
                        .and("authorizedKeysLine", authorized)
                        .and("knownHosts", key.knownHosts().toString())
                        .and("knownHostsLine", known));
    }
}
