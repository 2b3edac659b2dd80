package dev.fencing.run.database;

import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FrontEnd;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The database that an operator has named, for the runtime. Each connection is a new one. */
public final class LiveDatabase implements DataSource {

    /** PostgreSQL's driver logs a malformed URL, with its password. The field keeps the logger from being collected. */
    private static final Logger POSTGRESQL = Logger.getLogger("org.postgresql");

    private final ClassLoader drivers;
    private final String url;
    private final Optional<String> user;
    private final Optional<String> password;

    /**
     * Connects to nothing yet.
     *
     * @param drivers the class loader that has the JDBC driver
     */
    public LiveDatabase(ClassLoader drivers, String url, Optional<String> user, Optional<String> password) {
        this.drivers = drivers;
        this.url = url;
        this.user = user;
        this.password = password;
    }

    /** Returns the failure as a message without the password. */
    ConfigurationException refusal(String what, Exception failure) {
        return new ConfigurationException(what + ": " + redacted(failure));
    }

    String redacted(Exception failure) {
        return Secrets.redact(String.valueOf(failure.getMessage()), url, password);
    }

    @Override
    public Connection getConnection() {
        return connect(user, password);
    }

    @Override
    public Connection getConnection(String otherUser, String otherPassword) {
        return connect(Optional.of(otherUser), Optional.of(otherPassword));
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(PrintWriter out) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public int getLoginTimeout() {
        return 0;
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return false;
    }

    /**
     * Opens a connection with the JDBC drivers of the class loader, which {@link java.sql.DriverManager} does not
     * always find.
     *
     * @throws ConfigurationException if no driver accepts the URL, or the login fails
     */
    private Connection connect(Optional<String> user, Optional<String> password) {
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
