package dev.holdfast.probe;

import dev.holdfast.core.guest.Passwords;
import dev.holdfast.host.process.GuestSecrets;
import dev.holdfast.spec.SqlUrls;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.Callable;

/** Answered when a query returns over a new connection: an old one may answer where no new client gets in. */
record SqlQuestion(String url, String user, String password, String query) implements Callable<Void> {

    @Override
    public Void call() throws SQLException, IOException {
        GuestSecrets secrets = new GuestSecrets();
        Properties login = new Properties();
        if (user != null) {
            login.setProperty("user", user);
        }
        if (password != null) {
            try {
                login.setProperty("password", secrets.value("probe.password", password));
            } catch (IOException missing) {
                // A database that hangs does not even refuse a login without a password.
                tryLogin(login, secrets);
                throw Refused.notAsked(missing.getMessage());
            }
        }
        return ask(login, secrets);
    }

    private void tryLogin(Properties login, GuestSecrets secrets) throws SQLException {
        try {
            ask(login, secrets);
        } catch (Refused expected) {
            // It is alive.
        }
    }

    private Void ask(Properties login, GuestSecrets secrets) throws SQLException, Refused {
        try (var connection = DriverManager.getConnection(SqlUrls.forDriver(url), login);
                var statement = connection.createStatement()) {
            statement.execute(query);
            return null;
        } catch (SQLException failed) {
            String reason = failed.getMessage() == null ? failed.toString() : secrets.masked(failed.getMessage());
            if (SqlRefusals.isRefusal(failed)) {
                throw new Refused(reason);
            }
            throw new SQLException(reason);
        }
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "SqlQuestion[url=%s, query=%s]".formatted(Passwords.masked(url), query);
    }
}
