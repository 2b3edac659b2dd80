package dev.fencing.cli;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Restarts the command line in a JVM that is tuned for short runs, because a jar cannot carry JVM options. A check
 * usually ends before the optimising compiler pays off, and on few cores that compiler competes with it.
 */
public final class TunedJvm {

    private static final List<String> OPTIONS = List.of(
            "-XX:TieredStopAtLevel=1",
            // The first option shrinks the code cache to less than a large project fills.
            "-XX:ReservedCodeCacheSize=240m",
            // It also doubles this limit, and the further inlining takes longer than it saves.
            "-XX:C1InlineStackLimit=5",
            // One thread is enough for the quick compiler, and takes less CPU time than several.
            "-XX:CICompilerCount=1",
            // JavaParser's lexer is one method, which the JVM would otherwise only interpret.
            "-XX:-DontCompileHugeMethods",
            "-XX:+UseSerialGC",
            // What survives one collection is mostly syntax trees, which stay.
            "-XX:MaxTenuringThreshold=1",
            // Otherwise loading classes causes full collections.
            "-XX:MetaspaceSize=128m");

    private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    private TunedJvm() {}

    /** The entry point of the other JVM. */
    public static void main(String[] arguments) {
        Main.runAndExit(Main.FINDINGS_OF_CHILD, () -> Main.runInThisJvm(arguments));
    }

    /** Returns the options for this machine. */
    public static List<String> options() {
        List<String> options = new ArrayList<>(OPTIONS);
        if (offersHugePages()) {
            options.add("-XX:+UseTransparentHugePages");
        }
        return options;
    }

    /** Returns the exit code of the other JVM, or empty if this one should run the command. */
    static OptionalInt run(String[] arguments) {
        // On Windows, the second launcher would expand quoted wildcards and lose quotes.
        if (File.separatorChar != '/'
                || arguments.length == 0
                || !List.of("check", "baseline", "survey").contains(arguments[0])
                || ModuleLayer.boot().findModule("java.management").isEmpty()) {
            return OptionalInt.empty();
        }
        List<String> given = ManagementFactory.getRuntimeMXBean().getInputArguments();
        if (!canForward(given)) {
            return OptionalInt.empty();
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options());
        command.addAll(given);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), TunedJvm.class.getName()));
        command.addAll(List.of(arguments));
        try {
            Process process = new ProcessBuilder(command).inheritIO().start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
            return OptionalInt.of(exitCode(process.onExit().join().exitValue(), Terminal.ofSystem()));
        } catch (IOException cannotStart) {
            return OptionalInt.empty();
        }
    }

    static int exitCode(int ofChild, Terminal terminal) {
        return switch (ofChild) {
            case Main.CLEAN, Main.FAILED -> ofChild;
            case Main.FINDINGS_OF_CHILD -> Main.FINDINGS;
            default ->
                terminal.fail("The run is incomplete, because Fencing's process has crashed or was killed (exit code "
                        + ofChild + "). If the system has run out of memory, lower the heap limit with java -Xmx.");
        };
    }

    /** Whether Linux gives huge pages on request. They save page faults, but the JVM warns if it cannot have them. */
    private static boolean offersHugePages() {
        try {
            return Files.readString(HUGE_PAGES).contains("[madvise]");
        } catch (IOException otherSystem) {
            return false;
        }
    }

    /** Any other option means that the JVM is already tuned, by the user or by this class, or has an agent. */
    static boolean canForward(List<String> jvmOptions) {
        for (String option : jvmOptions) {
            if (!option.startsWith("-Xmx") && !option.startsWith("-Xss") && !option.startsWith("-Dfencing.")) {
                return false;
            }
        }
        return true;
    }
}
