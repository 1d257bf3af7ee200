package dev.holdfast.cli.access;

import dev.holdfast.cli.verb.Group;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.People;
import dev.holdfast.operations.security.ProgramAccounts;
import dev.holdfast.view.output.Fields;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** People and their roles. */
@Command(
        name = "user",
        description = {
            "Add, list and remove people and programs, and set their roles.",
            "look: read everything. operate: also start, stop and move guests. administrate: also define what runs and under which "
                    + "account.",
        },
        footer = "  ./holdfast security user add nightshift --role operate",
        subcommands = {SecurityUser.Add.class, SecurityUserList.class, SecurityUser.SetRole.class, SecurityUserFactor.class,
            SecurityUserRenew.class, SecurityUser.Remove.class})
final class SecurityUser extends Group {

    @Command(
            name = "add",
            description = {
                "Add a person with a random password, or a program with a certificate.",
                "A program reads the topic cluster.feed, and sends requests as JSON to its own topic. It needs no second factor.",
            },
            footer = {
                "  ./holdfast security user add nightshift --role operate",
                "  ./holdfast security user add ci --program --role operate --guests 'web-*' --expires 90d",
            })
    static final class Add extends AccessVerb {

        @Parameters(paramLabel = "USER", description = "Letters, digits and dashes.")
        private String user;

        @Option(names = "--role", paramLabel = "ROLE", description = "look, operate or administrate. Default: look")
        private Role role = Role.LOOK;

        @Option(names = "--program", description = "Add a program instead of a person.")
        private boolean program;

        @Mixin
        private ProgramOptions scope;

        @Override
        void change(AccessLog log) {
            String name = People.nameOf(user);
            if (program) {
                List<String> guests = scope.guestsFor(role);
                Instant end = scope.end();
                ProgramOptions.show(screen(), name, log, new ProgramAccounts(log).add(name, role, guests, end));
                return;
            }
            scope.requireNone();
            new People(log).add(name, role);
            sayIfFactorIsMissing(log, name, role);
            screen().result("""
                    %s has the role %s. Next: copy these files to their computer, and delete the password here.
                      %s  as FOLDER/cluster.yaml
                      %s  in FOLDER/security
                      %s  in FOLDER/security
                    There: HOLDFAST_USER=%s ./holdfast status --data FOLDER""".formatted(
                            name, role, clusterFolder().clusterYaml(), secrets().authority(), secrets().passwordOf(name), name),
                    Fields.of("user", name).and("role", role.toString()).and("file", secrets().passwordOf(name).toString()));
        }
    }

    @Command(
            name = "role",
            description = "Give a person or a program another role.",
            footer = "  ./holdfast security user role nightshift look")
    static final class SetRole extends AccessVerb {

        @Parameters(index = "0", paramLabel = "USER", description = "Name of the user.")
        private String user;

        @Parameters(index = "1", paramLabel = "ROLE", description = "look, operate or administrate.")
        private Role role;

        @Override
        void change(AccessLog log) {
            String name = People.nameOf(user);
            if (new ProgramAccounts(log).has(name)) {
                new ProgramAccounts(log).setRole(name, role);
            } else {
                new People(log).setRole(name, role);
                sayIfFactorIsMissing(log, name, role);
            }
            screen().result(name + " has the role " + role + ".", Fields.of("user", name).and("role", role.toString()));
        }
    }

    @Command(
            name = "remove",
            description = "Remove a person, a program, or the password of operator or auditor.",
            footer = "  ./holdfast security user remove nightshift")
    static final class Remove extends AccessVerb {

        @Parameters(paramLabel = "USER", description = "Name of the user.")
        private String user;

        @Override
        void change(AccessLog log) {
            String name = People.nameOf(user);
            if (new ProgramAccounts(log).has(name)) {
                new ProgramAccounts(log).remove(name);
                screen().result("Program " + name + " is removed, with its topic and its rights.", Fields.of("user", name).and("removed", true));
                return;
            }
            new People(log).remove(name);
            screen().result(
                    name + " no longer has a password." + (ClusterSecrets.USERS.contains(name)
                            ? " Certificates in that name stay valid. Revoke them with './holdfast security revoke'." : ""),
                    Fields.of("user", name).and("removed", true));
        }
    }
}
