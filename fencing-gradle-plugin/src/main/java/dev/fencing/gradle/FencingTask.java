package dev.fencing.gradle;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import javax.inject.Inject;
import org.gradle.api.DefaultTask;
import org.gradle.api.GradleException;
import org.gradle.api.file.ConfigurableFileCollection;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.provider.MapProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.tasks.Input;
import org.gradle.api.tasks.InputFiles;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.PathSensitive;
import org.gradle.api.tasks.PathSensitivity;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.VerificationException;
import org.gradle.process.ExecOperations;
import org.gradle.process.ExecResult;
import org.gradle.work.DisableCachingByDefault;

/**
 * Runs one command on the whole build, in a process of its own. The request goes to the standard input of that process,
 * so that no password is visible in its arguments. Not part of the API: configure {@link FencingExtension} instead.
 */
@DisableCachingByDefault(because = "Only the run itself finds out which files it reads.")
public abstract class FencingTask extends DefaultTask {

    private static final String JAR = "fencing-cli.jar";

    /** The exit code of that process for findings. A JVM that crashes or cannot start exits with 1. */
    private static final int FINDINGS = 10;

    @Input
    public abstract Property<String> getCommand();

    @Input
    public abstract Property<String> getTitle();

    @Input
    public abstract Property<String> getRoot();

    @Input
    public abstract MapProperty<String, String> getOptions();

    /** Returns the files that {@link DescribeProject} writes. */
    @InputFiles
    @PathSensitive(PathSensitivity.NONE)
    public abstract ConfigurableFileCollection getProjects();

    @Internal
    public abstract DirectoryProperty getReports();

    @Inject
    @SuppressWarnings("JavaxInjectOnAbstractMethod") // Gradle implements it.
    protected abstract ExecOperations getExec();

    @TaskAction
    public void run() throws IOException {
        ReadFiles read = readFiles();
        read.forget();
        Instant start = Instant.now();
        List<Properties> projects = new ArrayList<>();
        for (File file : getProjects()) {
            projects.add(load(file));
        }
        ByteArrayInputStream request = request(projects, read.list());
        Path jar = unpack();
        ByteArrayOutputStream failure = new ByteArrayOutputStream();
        ExecResult result = getExec().javaexec(java -> {
            newestJdk(projects).ifPresent(jdk -> java.setExecutable(new File(jdk, "bin/java")));
            java.classpath(jar.toFile());
            java.getMainClass().set("dev.fencing.cli.PluginMain");
            // A check usually ends before the optimising compiler pays off. TunedJvm explains the other options.
            java.jvmArgs(
                    "-XX:TieredStopAtLevel=1",
                    "-XX:ReservedCodeCacheSize=240m",
                    "-XX:-DontCompileHugeMethods",
                    "-XX:+UseSerialGC");
            java.setMaxHeapSize(getOptions().get().get("maxHeapSize"));
            java.setWorkingDir(getRoot().get());
            java.setStandardInput(request);
            java.setErrorOutput(failure);
            java.setIgnoreExitValue(true);
        });
        String reason = failure.toString(Charset.defaultCharset()).strip();
        if (result.getExitValue() == FINDINGS) {
            throw new VerificationException(reason);
        }
        if (result.getExitValue() != 0) {
            throw new GradleException(
                    reason.isEmpty() ? "Fencing's process ended with the code " + result.getExitValue() + "." : reason);
        }
        read.remember(start);
    }

    /** A task without outputs always runs. */
    void skipIfUnchanged() {
        getOutputs().files(getReports().file("index.html"), getReports().file("fencing.sarif"));
        getOutputs().upToDateWhen(task -> ((FencingTask) task).readFiles().areUnchanged());
    }

    ReadFiles readFiles() {
        return new ReadFiles(getTemporaryDir().toPath());
    }

    private ByteArrayInputStream request(List<Properties> projects, Path readList) throws IOException {
        Properties request = new Properties();
        request.putAll(getOptions().get());
        request.setProperty("command", getCommand().get());
        request.setProperty("title", getTitle().get());
        request.setProperty("root", getRoot().get());
        request.setProperty("reports", getReports().get().getAsFile().getPath());
        request.setProperty("readList", readList.toString());
        for (int i = 0; i < projects.size(); i++) {
            String prefix = "project." + i + ".";
            projects.get(i).forEach((key, value) -> request.put(prefix + key, value));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        request.store(bytes, null);
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    /** Gradle's own JDK may be too old to read the class files of a project's toolchain. */
    private static Optional<String> newestJdk(List<Properties> projects) {
        return projects.stream()
                .filter(project -> jdkVersion(project) >= Runtime.version().feature())
                .max(Comparator.comparingInt(FencingTask::jdkVersion))
                .map(project -> project.getProperty("jdk"));
    }

    private static int jdkVersion(Properties project) {
        return Integer.parseInt(project.getProperty("jdkVersion", "0"));
    }

    private Path unpack() throws IOException {
        Path jar = getTemporaryDir().toPath().resolve(JAR);
        try (InputStream content = Objects.requireNonNull(FencingTask.class.getResourceAsStream(JAR), JAR)) {
            Files.copy(content, jar, StandardCopyOption.REPLACE_EXISTING);
        }
        return jar;
    }

    private static Properties load(File file) throws IOException {
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(file.toPath())) {
            properties.load(in);
        }
        return properties;
    }
}
