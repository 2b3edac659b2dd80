package dev.fencing.maven;

import dev.fencing.driver.ConfigurationException;
import dev.fencing.driver.DatabaseRun;
import dev.fencing.driver.FailOn;
import dev.fencing.report.Report;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.inject.Inject;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.settings.Server;
import org.apache.maven.settings.Settings;
import org.apache.maven.settings.building.SettingsProblem;
import org.apache.maven.settings.crypto.DefaultSettingsDecryptionRequest;
import org.apache.maven.settings.crypto.SettingsDecrypter;
import org.apache.maven.settings.crypto.SettingsDecryptionResult;
import org.jspecify.annotations.Nullable;

/**
 * Checks a live database: whether the epoch columns are there, wide enough and never {@code NULL}, whether keys,
 * triggers, rules and routines write fenced tables unfenced, and whether the guards are there. It reports as
 * {@code check} does and writes nothing to the database.
 *
 * <p>The JDBC driver is a dependency of the plugin.
 */
@Mojo(name = "verify-database", threadSafe = true, requiresProject = false)
@SuppressWarnings("NullAway.Init") // Maven fills the fields before it runs the goal.
final class VerifyDatabaseMojo extends AbstractFencingMojo {

    /** The JDBC address of the database: {@code jdbc:postgresql://localhost/shop}. */
    @Parameter(property = "fencing.url")
    private @Nullable String url;

    /** The database user, who must be able to read triggers, routines and views. */
    @Parameter(property = "fencing.user")
    private @Nullable String user;

    /** The user's password. */
    @Parameter(property = "fencing.password")
    private @Nullable String password;

    /**
     * The id of a {@code server} in {@code settings.xml} that supplies the user and password where they are not set.
     */
    @Parameter(property = "fencing.serverId")
    private @Nullable String serverId;

    @Parameter(defaultValue = "${settings}", readonly = true, required = true)
    private Settings settings;

    @Inject
    private SettingsDecrypter decrypter;

    /** The least severe finding that fails the build: {@code error}, {@code warning}, or {@code never} for none. */
    @Parameter(property = "fencing.failOn", defaultValue = "error")
    private String failOn;

    @Override
    void run() throws MojoFailureException {
        FailOn threshold = FailOn.named(failOn);
        if (url == null || url.isBlank()) {
            throw new ConfigurationException("No database is named: give its JDBC address with -Dfencing.url.");
        }
        Optional<Server> server = Optional.ofNullable(serverId).map(this::server);
        Optional<String> login = Optional.ofNullable(user).or(() -> server.map(Server::getUsername));
        Optional<String> secret = Optional.ofNullable(password).or(() -> server.map(Server::getPassword));
        Report report;
        try (Connection connection =
                new JdbcConnector(VerifyDatabaseMojo.class.getClassLoader()).connect(url, login, secret)) {
            report = DatabaseRun.of(config(), connection);
        } catch (SQLException refused) {
            throw new ConfigurationException("The database cannot be read: "
                    + Secrets.redact(String.valueOf(refused.getMessage()), url, secret) + ".");
        }
        tell(report, threshold.fails(report));
        failIf(threshold, report);
    }

    private Server server(String id) {
        Server server = settings.getServer(id);
        if (server == null) {
            throw new ConfigurationException(
                    "settings.xml has no server '" + id + "': add it, or correct fencing.serverId.");
        }
        SettingsDecryptionResult result = decrypter.decrypt(new DefaultSettingsDecryptionRequest(server));
        if (result.getProblems().stream()
                .anyMatch(problem -> problem.getSeverity() != SettingsProblem.Severity.WARNING)) {
            throw new ConfigurationException(
                    "The password of the server '" + id + "' cannot be decrypted: check settings-security.xml.");
        }
        return result.getServer();
    }

    /** The map that {@code check} has written stays. */
    @Override
    String usualHtml() {
        return "database.html";
    }

    @Override
    String usualSarif() {
        return "database.sarif";
    }
}
