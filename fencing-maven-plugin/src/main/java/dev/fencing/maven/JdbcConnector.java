package dev.fencing.maven;

import dev.fencing.driver.ConfigurationException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Opens connections with the JDBC drivers among the plugin's dependencies, which {@link java.sql.DriverManager} does
 * not always find in Maven.
 */
final class JdbcConnector {

    /** PostgreSQL's driver logs a malformed URL, with its password. The field keeps the logger from being collected. */
    private static final Logger POSTGRESQL = Logger.getLogger("org.postgresql");

    private final ClassLoader drivers;

    JdbcConnector(ClassLoader drivers) {
        this.drivers = drivers;
    }

    /**
     * Opens a read-only connection.
     *
     * @throws ConfigurationException if no driver accepts the URL, or the login fails
     */
    Connection connect(String url, Optional<String> user, Optional<String> password) {
        POSTGRESQL.setLevel(Level.OFF);
        Properties login = new Properties();
        user.ifPresent(name -> login.setProperty("user", name));
        password.ifPresent(word -> login.setProperty("password", word));
        try {
            for (Driver driver : ServiceLoader.load(Driver.class, drivers)) {
                Connection connection = driver.acceptsURL(url) ? driver.connect(url, login) : null;
                if (connection != null) {
                    connection.setReadOnly(true);
                    return connection;
                }
            }
        } catch (SQLException | RuntimeException refused) {
            throw new ConfigurationException("Cannot connect to the database at fencing.url: "
                    + Secrets.redact(String.valueOf(refused.getMessage()), url, password)
                            .lines()
                            .findFirst()
                            .orElse("") + ".");
        } catch (ServiceConfigurationError broken) {
            throw new ConfigurationException(
                    "A JDBC driver among the plugin's dependencies cannot be loaded: " + broken.getMessage() + ".");
        }
        throw new ConfigurationException("No JDBC driver accepts fencing.url: add the database's"
                + " driver to the <dependencies> of fencing-maven-plugin in the project's pom.xml.");
    }
}
