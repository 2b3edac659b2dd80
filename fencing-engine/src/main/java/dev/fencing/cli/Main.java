package dev.fencing.cli;

import dev.fencing.run.config.ConfigurationException;
import dev.fencing.sql.tables.DeclarationException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line: its entry point and exit codes. Run {@code explain command-line} for its manual. */
@Command(
        name = "fencing",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        sortOptions = false,
        abbreviateSynopsis = true,
        usageHelpWidth = 100,
        description = "Finds writes to protected tables that lack the fencing token.",
        footer =
                "%nExit codes: 0 clean, 1 findings, 2 bad usage or an incomplete run.%nRun 'explain command-line' for the"
                        + " manual.")
public final class Main implements Callable<Integer> {

    private static final Pattern URL = Pattern.compile("(?s)(?:jdbc:|\\b\\w++://).*");

    static final int CLEAN = 0;
    static final int FINDINGS = 1;
    static final int FAILED = 2;

    /**
     * The code for findings in a process that Fencing starts, because a JVM that crashes or cannot start exits with 1.
     */
    static final int FINDINGS_OF_CHILD = 10;

    final Path folder;
    final Terminal terminal;

    private Main(Path folder, Terminal terminal) {
        this.folder = folder;
        this.terminal = terminal;
    }

    /** Runs a command and exits with 0 if it is clean, 1 if there are findings, and 2 if it could not be completed. */
    public static void main(String[] arguments) {
        runAndExit(FINDINGS, () -> TunedJvm.run(arguments).orElseGet(() -> runInThisJvm(arguments)));
    }

    static int runInThisJvm(String[] arguments) {
        return run(Path.of("").toAbsolutePath(), Terminal.ofSystem(), arguments);
    }

    /** Exits with a command's code, even if the heap is too full to report a failure. */
    static void runAndExit(int codeForFindings, Callable<Integer> command) {
        int code = FAILED;
        try {
            code = command.call();
        } catch (Exception | Error crash) {
            code = fail(crash, Terminal.ofSystem());
        } finally {
            System.exit(code == FINDINGS ? codeForFindings : code);
        }
    }

    /** Runs a command with {@code folder} as the working directory, and returns the exit code. */
    static int run(Path folder, Terminal terminal, String... arguments) {
        try {
            CommandLine command = new CommandLine(new Main(folder, terminal));
            subcommands(arguments).forEach(command::addSubcommand);
            command.setOut(terminal.out())
                    .setErr(terminal.err())
                    .setParameterExceptionHandler(
                            (wrong, ignored) -> terminal.fail(withoutUrls(usageError(wrong), arguments)))
                    .setExecutionExceptionHandler((failure, ignored, parsed) -> fail(failure, terminal, arguments));
            Stream.concat(Stream.of(command), command.getSubcommands().values().stream())
                    .forEach(each -> each.getCommandSpec()
                            .version("Fencing " + version())
                            .exitCodeOnExecutionException(FAILED));
            return command.execute(arguments);
        } catch (RuntimeException | Error crash) {
            // The JVM would exit with 1, which means findings.
            return fail(crash, terminal);
        }
    }

    /** Returns the command that the first argument names, or else all. Reading their options delays the start. */
    private static List<Object> subcommands(String[] arguments) {
        List<Object> all = List.of(
                new SurveyCommand(),
                new CheckCommand(),
                new BaselineCommand(),
                new MigrationCommand(),
                new VerifyDatabaseCommand(),
                new OperatorCommand.Jobs(),
                new OperatorCommand.ResetEpochs(),
                new ExplainCommand());
        List<Object> named = all.stream()
                .filter(each -> arguments.length > 0
                        && Objects.requireNonNull(each.getClass().getAnnotation(Command.class))
                                .name()
                                .equals(arguments[0]))
                .toList();
        return named.isEmpty() ? all : named;
    }

    @Override
    public Integer call() {
        throw new ConfigurationException(
                "No command was given: use check, survey, baseline, migration, verify-database, jobs, reset-epochs, explain or --help.");
    }

    static String version() {
        return Objects.requireNonNullElse(Main.class.getPackage().getImplementationVersion(), "unreleased");
    }

    private static String usageError(ParameterException wrong) {
        if (wrong instanceof UnmatchedArgumentException unknown
                && !unknown.getUnmatched().isEmpty()) {
            String argument = "'" + unknown.getUnmatched().get(0) + "'";
            if (wrong.getCommandLine().getParent() == null) {
                return "Unknown command " + argument
                        + ": start with check, survey, baseline, migration, verify-database, jobs, reset-epochs, explain or --help.";
            }
            return (unknown.isUnknownOption() ? "Unknown option " : "Unexpected argument ")
                    + argument
                    + (unknown.getSuggestions().isEmpty()
                            ? ": see --help."
                            : ": did you mean " + String.join(" or ", unknown.getSuggestions()) + "?");
        }
        return wrong.getMessage() + "; see --help.";
    }

    /** A message may quote a wrong argument, which may be a misplaced URL with its password. */
    private static String withoutUrls(String message, String[] arguments) {
        String shown = message;
        for (String argument : arguments) {
            Matcher url = URL.matcher(argument);
            if (url.find()) {
                shown = shown.replace(url.group(), "<URL>");
            }
        }
        return shown;
    }

    private static int fail(Throwable failure, Terminal terminal, String... arguments) {
        if (failure instanceof ConfigurationException invalid) {
            return terminal.fail(withoutUrls(invalid.onCommandLine(), arguments));
        }
        if (failure instanceof DeclarationException) {
            return terminal.fail(String.valueOf(failure.getMessage()));
        }
        if (failure instanceof OutOfMemoryError) {
            return terminal.fail("The run exceeds the heap limit: raise it with java -Xmx.");
        }
        failure.printStackTrace(terminal.err());
        return terminal.fail("An internal error stopped the run: please report the stack trace above.");
    }
}
