package dev.fencing.cli;

import dev.fencing.run.database.LiveDatabase;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of the commands that connect to a database. */
final class DatabaseOptions {

    @Option(names = "--url", paramLabel = "URL", required = true, description = "The JDBC URL of the database.")
    String url = "";

    @Option(names = "--user", paramLabel = "NAME", description = "The database user.")
    Optional<String> user = Optional.empty();

    @Option(
            names = "--password",
            paramLabel = "TEXT",
            description = "The password (default: the environment variable FENCING_PASSWORD, which is safer).")
    Optional<String> password = Optional.empty();

    LiveDatabase using(ClassLoader drivers) {
        return new LiveDatabase(drivers, url, user, orFromEnvironment(password));
    }

    static Optional<String> orFromEnvironment(Optional<String> password) {
        return password.or(() -> Optional.ofNullable(System.getenv("FENCING_PASSWORD")));
    }

    static URLClassLoader drivers(List<Path> libraries) throws IOException {
        List<URL> jars = new ArrayList<>();
        for (Path library : libraries) {
            jars.add(library.toUri().toURL());
        }
        return new URLClassLoader(jars.toArray(URL[]::new), Main.class.getClassLoader());
    }
}
