package dev.fencing.database.run;

import dev.fencing.driver.ConfigurationException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Optional;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The database that an operator has named, for the runtime. Each connection is a new one. */
public final class LiveDatabase implements DataSource {

    private final JdbcConnector connector;
    private final String url;
    private final Optional<String> user;
    private final Optional<String> password;

    /**
     * Connects to nothing yet.
     *
     * @param drivers the class loader that has the JDBC driver
     */
    public LiveDatabase(ClassLoader drivers, String url, Optional<String> user, Optional<String> password) {
        this.connector = new JdbcConnector(drivers);
        this.url = url;
        this.user = user;
        this.password = password;
    }

    /** Returns the failure as a message without the password. */
    ConfigurationException refusal(String what, Exception failure) {
        return new ConfigurationException(
                what + ": " + Secrets.redact(String.valueOf(failure.getMessage()), url, password));
    }

    @Override
    public Connection getConnection() {
        return connector.connect(url, user, password);
    }

    @Override
    public Connection getConnection(String otherUser, String otherPassword) {
        return connector.connect(url, Optional.of(otherUser), Optional.of(otherPassword));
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
}
