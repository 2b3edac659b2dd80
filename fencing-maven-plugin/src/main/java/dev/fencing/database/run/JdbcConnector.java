package dev.fencing.database.run;

import dev.fencing.driver.ConfigurationException;
import dev.fencing.driver.FrontEnd;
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
 * Opens connections with the JDBC drivers of a class loader, which {@link java.sql.DriverManager} does not always find.
 */
record JdbcConnector(ClassLoader drivers) {

    /** PostgreSQL's driver logs a malformed URL, with its password. The field keeps the logger from being collected. */
    private static final Logger POSTGRESQL = Logger.getLogger("org.postgresql");

    /**
     * Opens a connection.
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
                    return connection;
                }
            }
        } catch (SQLException | RuntimeException refused) {
            throw new ConfigurationException(frontEnd -> "Cannot connect to the database at "
                    + frontEnd.name(FrontEnd.Option.URL) + ": "
                    + Secrets.redact(String.valueOf(refused.getMessage()), url, password)
                            .lines()
                            .findFirst()
                            .orElse("") + ".");
        } catch (ServiceConfigurationError broken) {
            throw new ConfigurationException(
                    frontEnd -> "A JDBC driver " + frontEnd.choose("among the dependencies", "on --class-path")
                            + " cannot be loaded: " + broken.getMessage() + ".");
        }
        throw new ConfigurationException(frontEnd -> "No JDBC driver accepts " + frontEnd.name(FrontEnd.Option.URL)
                + ": add the database's driver to "
                + frontEnd.choose(
                        "the <dependencies> of fencing-maven-plugin in the project's pom.xml, or to those of the project.",
                        "the runtimeOnly dependencies of a project.",
                        "--class-path."));
    }
}
