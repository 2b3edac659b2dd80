package dev.fencing.maven;

import dev.fencing.cli.PluginMain;
import dev.fencing.cli.TunedJvm;
import dev.fencing.process.AnalysisProcess;
import dev.fencing.process.RequestRunner;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutionException;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugin.logging.Log;

/**
 * Starts the one process in which a Maven run is analysed. Maven's own JVM is not {@linkplain TunedJvm tuned} for that.
 */
final class AnalysisJvm {

    /** Long enough for the full collection of a very large heap. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(5);

    /** The limits of Maven's JVM. Its other options may hold a secret, open a port or select a second collector. */
    private static final Pattern LIMITS = Pattern.compile("-Xmx.*|-Xss.*|-XX:[+-]UseContainerSupport"
            + "|-XX:(MaxHeapSize|M(ax|in)RAM(Percentage|Fraction)?|ThreadStackSize|ActiveProcessorCount)=.*");

    /** The time zone decides when an allowance expires. */
    private static final List<String> PROPERTIES = List.of(
            "user.timezone",
            "user.language",
            "user.country",
            "file.encoding",
            "java.io.tmpdir",
            "fencing.statistics",
            "fencing.evaluateAll");

    private AnalysisJvm() {}

    /** Returns the analysis of a session. The first goal that asks decides whether it has a process. */
    static RequestRunner of(MavenSession session, PluginDescriptor plugin, boolean fork, Log log) {
        // Eclipse runs a goal at every save if the POM overrides the plugin's lifecycle mapping.
        boolean forks = fork && !session.getUserProperties().containsKey("m2e.version");
        synchronized (session.getRequest()) {
            return SessionState.of(
                    session,
                    RequestRunner.class,
                    () -> new RequestRunner(SessionState.of(
                            session,
                            "process " + plugin.getVersion(),
                            () -> forks ? start(session, plugin, log) : Optional.empty())));
        }
    }

    static ProcessBuilder command(String classPath, List<String> mavenOptions, Properties system) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(system.getProperty("java.home", ""), "bin", "java").toString());
        command.addAll(TunedJvm.options());
        mavenOptions.stream().filter(LIMITS.asMatchPredicate()).forEach(command::add);
        PROPERTIES.stream()
                .filter(system::containsKey)
                .forEach(name -> command.add("-D" + name + "=" + system.getProperty(name)));
        command.addAll(List.of(PluginMain.class.getName(), PluginMain.SERVE));
        ProcessBuilder builder = new ProcessBuilder(command);
        // The limits in these variables are among Maven's options.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        // It needs no quoting there. The project's own class path is a part of the requests.
        builder.environment().put("CLASSPATH", classPath);
        return builder;
    }

    private static Optional<BiFunction<byte[], Consumer<String>, Optional<byte[]>>> start(
            MavenSession session, PluginDescriptor plugin, Log log) {
        Consumer<String> cannotStart = reason ->
                log.warn("Cannot start Fencing's own process, so the check runs within Maven, which is slower."
                        + " Set fencing.fork to false to accept that. " + reason);
        String classPath = plugin.getArtifacts().stream()
                .flatMap(each -> Stream.ofNullable(each.getFile()))
                .map(File::getPath)
                .collect(Collectors.joining(File.pathSeparator));
        try {
            ProcessBuilder command = command(
                    classPath, ManagementFactory.getRuntimeMXBean().getInputArguments(), System.getProperties());
            log.debug("Starting Fencing's process: " + String.join(" ", command.command()));
            AnalysisProcess process = new AnalysisProcess(command, MAX_SILENCE, cannotStart);
            // If it is lost after the last module's turn, no goal is left that could fail.
            SessionState.afterEnd(
                    session,
                    () -> process.end()
                            .filter(reason -> !session.getResult().hasExceptions())
                            .ifPresent(reason ->
                                    session.getResult().addException(new LifecycleExecutionException(reason))));
            return Optional.of(process);
        } catch (IOException | SecurityException | NoClassDefFoundError refused) {
            // A reduced JDK may lack the module java.management.
            cannotStart.accept(refused.toString());
            return Optional.empty();
        }
    }
}
