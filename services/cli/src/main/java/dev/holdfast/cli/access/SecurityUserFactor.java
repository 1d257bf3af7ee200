package dev.holdfast.cli.access;

import dev.holdfast.cli.terminal.Terminal;
import dev.holdfast.cluster.factor.FactorKey;
import dev.holdfast.operations.security.AccessLog;
import dev.holdfast.operations.security.People;
import dev.holdfast.operations.security.PersonalFactors;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** One person's second factor. */
@Command(
        name = "factor",
        description = {
            "Give a person a second factor: a QR code for an app, and recovery codes.",
            "They are shown once. From then on the person needs a code for the console, and 'login' before commands "
                    + "that change something.",
        },
        footer = {
            "  ./holdfast security user factor nightshift",
            "  ./holdfast security user factor nightshift --unlock",
        })
final class SecurityUserFactor extends AccessVerb {

    @Parameters(paramLabel = "USER", description = "Name of the person.")
    private String user;

    @Option(names = "--replace", description = "Make a new one in the place of the present one, as for a lost phone.")
    private boolean replace;

    @Option(names = "--unlock", description = "Unlock it after wrong codes.")
    private boolean unlock;

    @Option(names = "--remove", description = "Take it away.")
    private boolean remove;

    @Override
    void change(AccessLog log) {
        if (Stream.of(replace, unlock, remove).filter(given -> given).count() > 1) {
            throw Failure.badInput("give only one of --replace, --unlock and --remove");
        }
        String name = People.nameOf(user);
        PersonalFactors factors = new PersonalFactors(log);
        if (unlock) {
            factors.unlock(name);
            screen().result(
                            "The second factor of " + name + " is unlocked. If somebody else typed the wrong codes, "
                                    + "they have the password: run './holdfast security password " + name + "'.",
                            Fields.of("user", name).and("unlocked", true));
        } else if (remove) {
            boolean isShutOut = factors.remove(name);
            screen().result(
                            name + " has no second factor"
                                    + (isShutOut ? ", and can change nothing without one." : "."),
                            Fields.of("user", name).and("removed", true));
        } else {
            show(name, factors.add(name, replace));
        }
    }

    private void show(String name, FactorKey key) {
        String uri = key.uri(config().name(), name);
        if (!screen().isJson()) {
            QrCode.lines(uri, Terminal.isPresent()).forEach(screen().out()::println);
        }
        String text = """
                Let %s scan this with an authenticator app, or type the key %s (time-based).
                Each of these recovery codes works once, in the place of a code. Keep them on paper:
                  %s
                Nothing of this is shown again. Next, on their computer: HOLDFAST_USER=%s ./holdfast login""";
        String recovery = String.join("\n  ", key.recoveryCodes());
        Fields fields = Fields.of("user", name)
                .and("uri", uri)
                .and("key", key.forApp())
                .and("recoveryCodes", key.recoveryCodes());
        screen().result(text.formatted(name, key.forApp(), recovery, name), fields);
    }
}
