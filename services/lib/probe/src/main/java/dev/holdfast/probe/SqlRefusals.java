package dev.holdfast.probe;

import java.io.FileNotFoundException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Tells a database that refuses a probe from one that is not well. */
final class SqlRefusals {

    /** Beginnings of SQLSTATE. A server that starts, recovers or shuts down (57P03) is not among them. */
    private static final List<String> STATES = List.of(
            "08004", // The server rejects the connection.
            "0A", // It does not support the query.
            "25006", // The query writes, and the database is read-only.
            "28", // Login.
            "3D", // No such database.
            "3F", // No such schema.
            "42", // No right, no such table, or bad syntax.
            "53300", // Too many clients.
            "55000"); // The database takes no connections.

    /** Errors of MariaDB and MySQL that have no SQLSTATE of their own. */
    private static final Set<Integer> MYSQL_CODES = Set.of(
            1040, // Too many connections.
            1129, // The host is blocked.
            1130, // The host is not allowed.
            1820, // The password must be changed.
            1862, // The password has expired.
            3118, // The account is locked (MySQL).
            3159, // TLS is required.
            4150, // The account is blocked.
            4151); // The account is locked (MariaDB).

    /** What the drivers report in words alone. */
    private static final List<String> WORDS = List.of(
            "could not be verified",
            "hostname verification failed",
            "Failed load keyStore",
            "database alias does not exist",
            "No suitable driver");

    private static final int DEEPEST_CAUSE = 10;

    private SqlRefusals() {}

    static boolean isRefusal(SQLException failure) {
        String state = Objects.toString(failure.getSQLState(), "");
        String message = Objects.toString(failure.getMessage(), "");
        return STATES.stream().anyMatch(state::startsWith)
                || MYSQL_CODES.contains(failure.getErrorCode())
                || WORDS.stream().anyMatch(message::contains)
                || Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(DEEPEST_CAUSE)
                        .anyMatch(SqlRefusals::isOfTheProbe);
    }

    /** A certificate that is expired or not trusted, or a file or a host name that this node does not have. */
    private static boolean isOfTheProbe(Throwable cause) {
        return cause instanceof GeneralSecurityException
                || cause instanceof SSLPeerUnverifiedException
                || cause instanceof FileNotFoundException
                || cause instanceof UnknownHostException;
    }
}
