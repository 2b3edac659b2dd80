package dev.fencing.runtime;

import dev.fencing.runtime.internal.jdbc.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** MySQL from {@code mysqld} on the PATH, for the profile {@code servers}. It runs until the JVM exits. */
final class MySql {

    static final int PORT = start();

    private MySql() {}

    private static int start() {
        try {
            Path folder = Files.createTempDirectory("fencing-mysql");
            int port;
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                port = free.getLocalPort();
            }
            mysqld(folder, "--initialize-insecure").waitFor();
            Process server = mysqld(
                    folder,
                    "--bind-address=127.0.0.1",
                    "--port=" + port,
                    "--socket=" + folder.resolve("socket"),
                    "--mysqlx=OFF",
                    "--skip-log-bin",
                    "--max-connections=300",
                    "--innodb-flush-log-at-trx-commit=2");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server, folder)));
            Deadline deadline = Deadline.after(Duration.ofMinutes(3));
            while (!Files.readString(folder.resolve("log")).contains("ready for connections")) {
                if (!server.isAlive() || deadline.hasPassed()) {
                    throw new IOException(Files.readString(folder.resolve("log")));
                }
                Thread.sleep(100);
            }
            return port;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("MySQL did not start. See \"Real servers\" in CONTRIBUTING.md.", e);
        }
    }

    private static Process mysqld(Path folder, String... options) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("mysqld", "--no-defaults", "--datadir=" + folder.resolve("data")));
        if (System.getProperty("user.name").equals("root")) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
            command.add("--user=nobody");
        }
        command.addAll(List.of(options));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    private static void stop(Process server, Path folder) {
        server.destroyForcibly().onExit().join();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
