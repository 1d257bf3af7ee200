package dev.holdfast.operations.security;

import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.messaging.security.AccessRules;
import dev.holdfast.messaging.security.NodeCertificate;
import dev.holdfast.messaging.security.Person;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.operations.bringup.Users;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;

/** People with names of their own: the brokers let them read, and the access list says what they may ask for. */
public final class People {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,29}");

    private final AccessLog log;
    private final ClusterSecrets secrets;

    /** A user with a password. A shared one stands for several people. */
    public record User(String name, Role role, boolean shared) {}

    public People(AccessLog log) {
        this.log = log;
        this.secrets = log.files().secrets();
    }

    /** The name in small letters. @throws Failure if nobody may have it: the brokers know services by their names too */
    public static String nameOf(String typed) {
        String name = typed.strip().toLowerCase(Locale.ROOT);
        if (!NAME.matcher(name).matches()) {
            throw Failure.badInput("USER '" + typed + "': must start with a letter and have at most 30 of a-z, digits and dashes");
        }
        if (name.equals(NodeCertificate.ISSUER) || Stream.of(ServiceName.values()).map(String::valueOf).anyMatch(name::equals)) {
            throw Failure.badInput("USER '" + typed + "': this name is reserved for a cluster service. Choose another");
        }
        return name;
    }

    /** The password is left in the cluster folder. */
    public void add(String name, Role role) {
        if (ClusterSecrets.USERS.contains(name) || log.read().people().containsKey(name)) {
            throw Failure.badInput("USER '" + name + "': that name is taken. './holdfast security password " + name
                    + "' makes a new password for it");
        }
        if (log.read().programs().containsKey(name)) {
            throw Failure.badInput("USER '" + name + "': a program has that name. Choose another");
        }
        admit(name, role, name + " is added with the role " + role);
    }

    /** Also of the shared users, which it makes if they are not there. The password is left in the cluster folder. */
    public void newPassword(String name) {
        if (ClusterSecrets.USERS.contains(name)) {
            setPassword(name, ClusterSecrets.newPassword());
            endViewers(name, " has a new password");
        } else {
            admit(name, known(name).role(), name + " has a new password");
        }
    }

    private void admit(String name, Role role, String change) {
        String password = ClusterSecrets.newPassword();
        log.change(change, list -> list.withPerson(name, Optional.of(Person.with(role, password))));
        Attempt.to("let " + name + " read", () -> log.access().admin().createAcls(AccessRules.ofPerson(name)).all().get());
        setPassword(name, password);
    }

    private void setPassword(String name, String password) {
        Attempt.to("set the password ('./holdfast security password " + name + "' tries again)", () -> {
            Users.set(log.access().admin(), name, password);
            secrets.keepPassword(name, password);
            return name;
        });
    }

    public void setRole(String name, Role role) {
        Person changed = new Person(role, known(name).passwordHash());
        log.change(name + " has the role " + role, list -> list.withPerson(name, Optional.of(changed)));
    }

    /** Also the password of a shared user. */
    public void remove(String name) {
        Admin admin = log.access().admin();
        if (!ClusterSecrets.USERS.contains(name)) {
            known(name);
            Attempt.to("remove the access rules of " + name,
                    () -> admin.deleteAcls(AccessRules.ofPerson(name).stream().map(AclBinding::toFilter).toList()).all().get());
        }
        Attempt.to("remove " + name, () -> {
            Users.remove(admin, name);
            return Files.deleteIfExists(secrets.passwordOf(name));
        });
        log.change(name + " is removed", list -> list.withPerson(name, Optional.empty()));
        endViewers(name, " is removed");
    }

    /** The list does not hold the shared users, and of those only the operator can have a screen open. */
    private void endViewers(String name, String change) {
        if (name.equals(ClusterSecrets.OPERATOR)) {
            log.renew(name + change);
        }
    }

    Person known(String name) {
        if (log.read().programs().containsKey(name)) {
            throw Failure.badInput("USER '" + name + "' is a program, which has no password and no second factor. "
                    + "'./holdfast security user renew " + name + "' gives it a new certificate");
        }
        return Optional.ofNullable(log.read().people().get(name)).orElseThrow(() -> Failure.badInput(
                "USER '" + name + "': no person has this name. List the users with './holdfast security user list'"));
    }

    public static List<User> list(ClusterAccess access) {
        List<User> users = new ArrayList<>();
        AccessLog.inForce(access).people().forEach((name, person) -> users.add(new User(name, person.role(), false)));
        Set<String> known = Attempt.to("ask for users", () -> Users.known(access.admin()));
        boolean writes = Attempt.to("ask for the access rules", () -> AccessRules.mayOperatorWrite(access.admin()));
        ClusterSecrets.USERS.stream().filter(known::contains).forEach(name ->
                users.add(new User(name, name.equals(ClusterSecrets.OPERATOR) && writes ? Role.ADMINISTRATE : Role.LOOK, true)));
        return users;
    }
}
