package dev.holdfast.console.http;

import dev.holdfast.console.login.Attempts;
import dev.holdfast.console.login.LoginMethod;
import dev.holdfast.console.login.OnePassword;
import dev.holdfast.console.login.Sessions;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** A server whose way in is a secret address. */
public final class TestServer {

    public static final Endpoint LOOPBACK = Endpoint.of("127.0.0.1:0", List.of());

    private TestServer() {}

    /** Lets the server accept browsers, and returns the path and query that log in. */
    public static String serve(Server server, Path folder) {
        StateFolder state = new StateFolder(folder);
        OnePassword secret = new OnePassword(state, "secret", Optional.of(() -> {
            throw Failure.failed("there is no cluster");
        }));
        InstantSource clock = InstantSource.system();
        server.serve(
                LoginMethod.SECRET_ADDRESS,
                new Sessions(secret, clock, state, "" + server.port()),
                new Attempts(clock, Thread::sleep));
        return Link.to("/", "secret", secret.kept("").orElseThrow());
    }

    static Client loggedIn(Server server, Path folder) {
        Client client = new Client(server.port());
        client.get(serve(server, folder));
        return client;
    }
}
