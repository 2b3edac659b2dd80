package dev.fencing.maven;

import dev.fencing.run.config.ConfigurationException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.inject.Inject;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.InvalidPluginDescriptorException;
import org.apache.maven.plugin.PluginDescriptorParsingException;
import org.apache.maven.plugin.PluginManagerException;
import org.apache.maven.plugin.PluginNotFoundException;
import org.apache.maven.plugin.PluginResolutionException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.settings.Server;
import org.apache.maven.settings.Settings;
import org.apache.maven.settings.building.SettingsProblem;
import org.apache.maven.settings.crypto.DefaultSettingsDecryptionRequest;
import org.apache.maven.settings.crypto.SettingsDecrypter;
import org.apache.maven.settings.crypto.SettingsDecryptionResult;
import org.jspecify.annotations.Nullable;

/** A goal that connects to a live database, with a JDBC driver from the dependencies of the plugin or the project. */
@SuppressWarnings("NullAway.Init") // Maven fills the fields before it runs the goal.
abstract class AbstractDatabaseMojo extends AbstractFencingMojo {

    /** The JDBC URL of the database: {@code jdbc:postgresql://localhost/shop}. */
    @Parameter(property = "fencing.url")
    private @Nullable String url;

    /** The database user. For {@code verify-database}, it must be able to read triggers, routines and views. */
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
    private BuildPluginManager realms;

    @Inject
    private SettingsDecrypter decrypter;

    /** Groups the goals that have a URL by their database and user. There is at least one group. */
    static Map<List<String>, List<AbstractFencingMojo>> byDatabase(List<AbstractFencingMojo> goals) {
        Map<List<String>, List<AbstractFencingMojo>> byDatabase = new LinkedHashMap<>();
        for (AbstractFencingMojo each : goals) {
            AbstractDatabaseMojo goal = (AbstractDatabaseMojo) each;
            if (goal.url != null && !goal.url.isBlank()) {
                List<String> database = List.of(goal.url, String.valueOf(goal.user), String.valueOf(goal.serverId));
                byDatabase.computeIfAbsent(database, key -> new ArrayList<>()).add(goal);
            }
        }
        if (byDatabase.isEmpty()) {
            throw new ConfigurationException("No database is configured: set its JDBC URL with -Dfencing.url.");
        }
        return byDatabase;
    }

    final String url() {
        return Objects.requireNonNull(url);
    }

    final Optional<String> login() {
        return Optional.ofNullable(user).or(() -> server().map(Server::getUsername));
    }

    final Optional<String> secret() {
        return Optional.ofNullable(password).or(() -> server().map(Server::getPassword));
    }

    private Optional<Server> server() {
        return Optional.ofNullable(serverId).map(this::server);
    }

    /**
     * A driver among the plugin's dependencies comes first. The loader stays open, since a driver may leave threads.
     */
    final ClassLoader drivers(List<AbstractFencingMojo> modules) {
        Set<Path> jars = new LinkedHashSet<>();
        modules.forEach(module -> jars.addAll(places(module.project()).jars()));
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            try {
                urls.add(jar.toUri().toURL());
            } catch (MalformedURLException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new URLClassLoader(urls.toArray(URL[]::new), pluginRealm(modules));
    }

    /** Returns the class loader with the plugin's dependencies, which only one of the modules may declare. */
    private ClassLoader pluginRealm(List<AbstractFencingMojo> modules) {
        for (AbstractFencingMojo module : modules) {
            Optional<Plugin> declared = new ModulePom(module.project())
                    .plugin()
                    .filter(each -> !each.getDependencies().isEmpty());
            if (declared.isPresent()) {
                try {
                    Plugin plugin = declared.get().clone();
                    plugin.setVersion(version());
                    return realms.getPluginRealm(
                            module.session(),
                            realms.loadPlugin(
                                    plugin,
                                    module.project().getRemotePluginRepositories(),
                                    session().getRepositorySession()));
                } catch (PluginNotFoundException
                        | PluginResolutionException
                        | PluginDescriptorParsingException
                        | InvalidPluginDescriptorException
                        | PluginManagerException unresolved) {
                    throw new ConfigurationException("The plugin's dependencies in the module "
                            + module.project().getArtifactId() + " cannot be loaded: " + unresolved.getMessage());
                }
            }
        }
        return AbstractDatabaseMojo.class.getClassLoader();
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
}
