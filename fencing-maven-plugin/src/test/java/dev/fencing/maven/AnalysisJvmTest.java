package dev.fencing.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.input.file.Glob;
import dev.fencing.input.file.Project;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.process.AnalysisProcess;
import dev.fencing.process.Request;
import dev.fencing.process.RequestRunner;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.run.config.FailOn;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.TestConfig;
import dev.fencing.sql.tables.TableOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs requests in real processes, and disturbs those. */
@Tag("slow")
@Timeout(120)
@DisabledOnOs(OS.WINDOWS)
final class AnalysisJvmTest {

    @TempDir
    Path folder;

    private final List<String> warnings = new ArrayList<>();
    private final List<AnalysisProcess> started = new ArrayList<>();

    @AfterEach
    void endProcesses() {
        started.forEach(AnalysisProcess::end);
        assertThat(children()).isEmpty();
    }

    @Test
    void resultsAndErrorsAreThoseOfThisJvmWhateverTheOtherPrints() throws IOException {
        Path scripts = Files.createDirectory(folder.resolve("with space & 100%"));
        Files.writeString(scripts.resolve("clear.sql"), "UPDATE @table@ SET note = 'größer';\n".repeat(50));
        ResourceDirectory resources = new ResourceDirectory(
                scripts, "", List.of(new Glob("*.sql")), List.of(), Optional.of(Pattern.compile("@(\\w+)@")));
        // No command line could hold this class path.
        List<Path> libraries = IntStream.range(0, 10_000)
                .mapToObj(i -> scripts.resolve("x".repeat(200) + i + ".jar"))
                .toList();
        ModuleConfig module = ModuleConfig.alone(TestConfig.in(folder)
                .withProject(
                        new Project(
                                folder, List.of(resources), List.of(), List.of(), Map.of("table", "stock"), List.of()),
                        List.of())
                .withDeclaring(
                        new ExternalDeclarations(List.of(), libraries, TableOptions.parse("stock", ""), List.of()))
                .build());
        ProcessBuilder noisy = command();
        noisy.command().add(1, "-verbose:class");
        RequestRunner there = start(noisy);
        RequestRunner here = RequestRunner.inThisJvm();

        for (Request<?> request : List.<Request<?>>of(
                new Request.Check("key", List.of(module), FailOn.ERROR),
                new Request.GetVerdict("key", module.name(), FailOn.ERROR),
                new Request.Summarise("key", module.name(), "shop", folder, folder))) {
            Object result = there.run(request);
            assertThat(result).isEqualTo(here.run(request));
        }
        assertThat(there.run(new Request.GetVerdict("key", module.name(), FailOn.ERROR))
                        .failure())
                .contains("50 errors (50 MissingEpochPredicate)");
        assertThatThrownBy(() -> there.run(check("missing.sql")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("'missing.sql', which does not exist");
        assertThatThrownBy(() -> there.run(new Request.RequireSomething("unknown")))
                .hasMessageContaining("An internal error")
                .hasRootCauseMessage("unknown");
        assertThatThrownBy(() -> there.run(new Request.GetVerdict("key", "unknown", FailOn.ERROR)))
                .hasMessageContaining("An internal error")
                .hasMessageContaining("BuildRun");
        assertThat(warnings).isEmpty();
    }

    @Test
    void mavensHeapLimitApplies() throws IOException {
        Files.writeString(folder.resolve("big.sql"), "UPDATE stock SET n = 0;\n".repeat(1_000_000));
        RequestRunner small = start(command("-Xmx4g", "-Xmx16m", "-XX:+UseG1GC"));

        assertThatThrownBy(() -> small.run(check("big.sql")))
                .hasMessageMatching("The check exceeds the heap limit of 1\\d MB.*MAVEN_OPTS.*");
    }

    @Test
    void aFullHeapIsNotBlamedOnTheSyntax() throws IOException {
        Files.writeString(
                folder.resolve("Big.java"),
                "class Big { String sql = \"UPDATE stock SET n = 0\"; int[] a = {" + "1,".repeat(120_000) + "}; }");
        RequestRunner small = start(command("-Xmx32m"));

        assertThatThrownBy(() -> small.run(check("Big.java"))).hasMessageContainingAll("heap limit", "-Xmx");
    }

    @Test
    void anIdleProcessEndsAndALaterRequestStillGetsItsAnswer() throws Exception {
        Files.writeString(folder.resolve("clear.sql"), "UPDATE stock SET n = 0;");
        ProcessBuilder command = command();
        command.command().add(1, "-Dfencing.idleMillis=3000");
        Request.Check check = check("clear.sql");
        RequestRunner analysis = start(command);
        assertThat(analysis.run(check)).isTrue();
        ProcessHandle child = children().get(0);

        assertThat(child.onExit().get().isAlive()).isFalse();

        assertThat(analysis.run(new Request.HasResult("key", check.modules().get(0), true)))
                .isFalse();
        assertThat(analysis.run(verdict(check)).failure()).contains("1 error (1 MissingEpochPredicate)");
        assertThat(warnings).isEmpty();
        assertThat(started.get(0).end()).isEmpty();
    }

    @Test
    void noOtherOptionIsPassedOn() {
        Properties system = new Properties();
        system.setProperty("fencing.password", "secret");
        system.setProperty("user.timezone", "Asia/Tokyo");
        List<String> options = List.of(
                "-Dfencing.password=secret",
                "-javaagent:a.jar=secret",
                "-XX:OnError=secret",
                "-XX:MaxRAMPercentage=40");

        assertThat(AnalysisJvm.command("", options, system).command())
                .contains("-XX:MaxRAMPercentage=40", "-Duser.timezone=Asia/Tokyo")
                .noneMatch(each -> each.contains("secret"));
    }

    @ParameterizedTest
    @CsvSource({
        "KILL, was killed (exit code 137)",
        "TERM, was killed (exit code 143)",
        "SEGV, has crashed",
        "STOP, has not responded"
    })
    void aLostProcessFailsEveryRequest(String signal, String message) throws Exception {
        ProcessBuilder command = command();
        command.command().add(1, "-XX:-CreateCoredumpOnCrash");
        RequestRunner analysis = start(command, Duration.ofSeconds(signal.equals("STOP") ? 5 : 60));
        awaitStart(analysis);
        ProcessHandle child = children().get(0);
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + child.pid())
                        .start()
                        .waitFor())
                .isZero();
        if (!signal.equals("STOP")) {
            child.onExit().get();
        }

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> analysis.run(check(".")))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining(message);
        }
        assertThat(started.get(0).end()).isPresent();
    }

    @Test
    void anInterruptEndsTheProcess() throws Exception {
        RequestRunner analysis = start(command());
        ProcessHandle child = children().get(0);
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> analysis.run(check("."))).hasMessageContaining("interrupted");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(child.onExit().get().isAlive()).isFalse();
    }

    @Test
    void theProcessEndsWithItsInputAsWhenMavenIsKilled() throws Exception {
        try (ServerSocket maven = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ProcessBuilder command = command();
            command.environment()
                    .put(
                            "FENCING_REPLIES",
                            maven.getInetAddress().getHostAddress() + " " + maven.getLocalPort() + " key");
            Process process = command.start();
            process.getOutputStream().close();

            assertThat(process.waitFor()).isZero();
        }
    }

    @Test
    void aProgramWithoutTheKeyCannotAnswer() throws IOException {
        Files.writeString(folder.resolve("clear.sql"), "UPDATE stock SET n = 0;");
        ProcessBuilder command = command();
        command.command().addAll(0, List.of("sh", "-c", "FENCING_REPLIES=\"${FENCING_REPLIES}x\" exec \"$@\"", "sh"));
        RequestRunner analysis = start(command);

        assertThat(analysis.run(check("clear.sql"))).isTrue();
        assertThat(warnings).singleElement().asString().contains("Another program has connected");
    }

    @Test
    void thisJvmChecksIfTheOtherCannotStart() throws IOException {
        Files.writeString(folder.resolve("clear.sql"), "UPDATE stock SET n = 0;");
        RequestRunner analysis = start(command("-Xmx1k"));

        assertThat(analysis.run(check("clear.sql"))).isTrue();
        assertThat(analysis.run(new Request.RequireSomething("key"))).isTrue();
        assertThat(warnings).singleElement().asString().contains("Too small maximum heap");
        assertThat(started.get(0).end()).isEmpty();
    }

    private static void awaitStart(RequestRunner analysis) {
        assertThat(analysis.run(new Request.CheckGenerated(List.of(), List.of())))
                .isEmpty();
    }

    private static Request.GetVerdict verdict(Request.Check check) {
        return new Request.GetVerdict(check.key(), check.modules().get(0).name(), FailOn.ERROR);
    }

    private Request.Check check(String path) {
        return new Request.Check(
                "key",
                List.of(ModuleConfig.alone(TestConfig.in(folder)
                        .withTables("stock", "")
                        .withMigrations(path)
                        .build())),
                FailOn.ERROR);
    }

    private ProcessBuilder command(String... mavenOptions) {
        return AnalysisJvm.command(
                        System.getProperty("java.class.path", ""), List.of(mavenOptions), System.getProperties())
                .directory(folder.toFile());
    }

    private RequestRunner start(ProcessBuilder command) throws IOException {
        return start(command, Duration.ofMinutes(1));
    }

    private RequestRunner start(ProcessBuilder command, Duration maxSilence) throws IOException {
        AnalysisProcess process = new AnalysisProcess(command, maxSilence, warnings::add);
        started.add(process);
        return new RequestRunner(Optional.of(process));
    }

    private static List<ProcessHandle> children() {
        return ProcessHandle.current().children().toList();
    }
}
