package dev.holdfast.spec;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/** Which databases can be asked: those whose drivers are on the class path. */
public final class SqlUrls {

    /** How the URLs begin of those whose drivers come with Holdfast. */
    public static final List<String> KNOWN = List.of("jdbc:postgresql:", "jdbc:mariadb:", "jdbc:mysql:", "jdbc:hsqldb:");

    private static final String MYSQL = "jdbc:mysql:";

    private SqlUrls() {}

    /** Whether a driver is there for it; somebody may have added one. */
    public static boolean isUsable(String url) {
        if (KNOWN.stream().anyMatch(url::startsWith)) {
            return true;
        }
        try {
            return DriverManager.getDriver(url) != null;
        } catch (SQLException none) {
            return false;
        }
    }

    /** MariaDB's driver speaks to MySQL, too, but only under its own name. */
    public static String forDriver(String url) {
        return url.startsWith(MYSQL) ? "jdbc:mariadb:" + url.substring(MYSQL.length()) : url;
    }
}
