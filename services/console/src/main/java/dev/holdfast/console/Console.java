package dev.holdfast.console;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.console.act.Acts;
import dev.holdfast.console.history.JournalPast;
import dev.holdfast.console.history.ProofController;
import dev.holdfast.console.http.Endpoint;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Server;
import dev.holdfast.console.http.ServerCertificate;
import dev.holdfast.console.http.StateFolder;
import dev.holdfast.console.live.LiveCluster;
import dev.holdfast.console.login.Accounts;
import dev.holdfast.console.login.Attempts;
import dev.holdfast.console.login.ClusterAccounts;
import dev.holdfast.console.login.LeastRights;
import dev.holdfast.console.login.LoginMethod;
import dev.holdfast.console.login.OnePassword;
import dev.holdfast.console.login.Sessions;
import dev.holdfast.console.manage.Jobs;
import dev.holdfast.console.sites.SiteCopies;
import dev.holdfast.console.sites.Sites;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running console: its pages, its server and its way in.
 *
 * <pre>
 *                          on loopback                 on another address, with TLS
 * with access control      name and password           name and password
 * without                  secret address; may act     own password; only reads
 * all sites                secret address; only reads  own password; only reads
 * </pre>
 */
public final class Console implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Console.class);
    private static final Duration LOOK_AT_SESSIONS_EVERY = Duration.ofSeconds(2);

    private final Options options;
    private final Deque<Runnable> closing = new ArrayDeque<>();
    private Server server;
    private LoginMethod way;
    private Optional<OnePassword> onePassword = Optional.empty();

    /** How a console is reached, and where it keeps its files. */
    public record Options(Endpoint endpoint, Optional<ServerCertificate> certificate, StateFolder state) {}

    private Console(Options options) {
        this.options = options;
    }

    /**
     * Serves one cluster, whether it answers or not.
     *
     * @param config asked before each connection, since addresses change
     * @throws Failure if it cannot listen, or has nothing to log in to the cluster with
     */
    public static Console ofCluster(Supplier<ClusterConfig> config, ClusterFolder folder, Options options) {
        ClusterConfig first = config.get();
        Supplier<ClusterConfig> same = () -> requireSame(first, config.get());
        Supplier<ClusterAccess> reading = () -> LeastRights.open(same.get(), folder);
        // Connects to nobody, but says at once which file is missing.
        reading.get().close();
        return start(options, console -> {
            Accounts accounts = first.secure()
                    ? console.people(new ClusterAccounts(same, folder))
                    : console.everybody(Optional.of(() -> ClusterAccess.to(same.get(), folder)));
            LiveCluster live = LiveCluster.follow(first, reading);
            console.closing.push(live::close);
            JournalPast past = JournalPast.open(first, reading, live);
            console.closing.push(past::close);
            ProofController.Ledgers ledgers = ProofController.Ledgers.of(reading, past);
            console.serve(first.clusterId(), accounts, first, live, past, ledgers, new Acts(), new Jobs(folder.root()));
        });
    }

    /** Serves the page of all sites. @throws Failure if it cannot listen, or the file cannot be used */
    public static Console ofSites(Path sitesYaml, Options options) {
        return ofSites(() -> Sites.open(sitesYaml), options);
    }

    /** The same from copies. */
    public static Console ofSites(SiteCopies copies, Options options) {
        return ofSites(() -> Sites.open(copies), options);
    }

    private static Console ofSites(Supplier<Sites> opening, Options options) {
        return start(options, console -> {
            Sites sites = opening.get();
            console.closing.push(sites::close);
            console.serve("sites", console.everybody(Optional.empty()), sites);
        });
    }

    /**
     * The way in was chosen at the start, and must not lead into another cluster or into one that was closed since.
     *
     * @throws Failure if the console has to be started again
     */
    public static ClusterConfig requireSame(ClusterConfig first, ClusterConfig now) {
        if (!now.clusterId().equals(first.clusterId())) {
            throw Failure.failed("the folder holds another cluster now. Start the console again");
        }
        if (now.secure() != first.secure()) {
            throw Failure.failed("the cluster's access control has changed. Start the console again");
        }
        return now;
    }

    private static Console start(Options options, Consumer<Console> setUp) {
        Console console = new Console(options);
        try {
            setUp.accept(console);
            return console;
        } catch (RuntimeException failed) {
            console.close();
            throw failed;
        }
    }

    private Accounts people(Accounts accounts) {
        way = LoginMethod.NAME_AND_PASSWORD;
        return accounts;
    }

    private Accounts everybody(Optional<Supplier<ClusterAccess>> acting) {
        boolean isLocal = options.endpoint().isLoopback();
        way = isLocal ? LoginMethod.SECRET_ADDRESS : LoginMethod.PASSWORD;
        onePassword = Optional.of(
                new OnePassword(options.state(), isLocal ? "secret" : "password", acting.filter(_ -> isLocal)));
        return onePassword.get();
    }

    /**
     * @param id of what is served; a session is valid for nothing else
     * @param shown the beans of the controllers
     */
    private void serve(String id, Accounts accounts, Object... shown) {
        server = Server.bind(options.endpoint(), options.certificate(), shown);
        closing.push(server::close);
        InstantSource clock = InstantSource.system();
        String label = way.name().toLowerCase(Locale.ROOT) + "-" + server.port() + "-" + id;
        Sessions sessions = new Sessions(accounts, clock, options.state(), label);
        server.serve(way, sessions, new Attempts(clock, Thread::sleep));
        closing.push(Thread.ofVirtual().name("sessions").start(() -> keepProving(sessions))::interrupt);
    }

    private static void keepProving(Sessions sessions) {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                sessions.proveDue();
            } catch (RuntimeException failed) {
                LOG.error("Sessions could not be checked", failed);
            }
            try {
                Thread.sleep(LOOK_AT_SESSIONS_EVERY);
            } catch (InterruptedException ending) {
                return;
            }
        }
    }

    public LoginMethod wayIn() {
        return way;
    }

    /** What a person opens: with the secret, if that is the way in. */
    public URI address() {
        Optional<String> secret =
                onePassword.filter(_ -> way == LoginMethod.SECRET_ADDRESS).flatMap(one -> one.kept(""));
        return server.address().resolve(Link.to("/", "secret", secret.orElse(null)));
    }

    /** Empty unless the way in is the console's own password. */
    public Optional<Path> passwordFile() {
        return onePassword.filter(_ -> way == LoginMethod.PASSWORD).map(OnePassword::file);
    }

    @Override
    public synchronized void close() {
        while (!closing.isEmpty()) {
            closing.pop().run();
        }
    }
}
