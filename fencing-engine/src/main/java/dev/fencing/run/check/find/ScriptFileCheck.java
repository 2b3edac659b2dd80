package dev.fencing.run.check.find;

import dev.fencing.finding.CheckResult;
import dev.fencing.sql.SqlFiles;
import dev.fencing.sql.SqlSource;
import dev.fencing.sqlrules.allowance.SharedAllowances;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.CommentStyle;
import dev.fencing.sqlrules.context.SqlOrigin;
import java.util.List;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Checks scripts of SQL, and the statements that scripts of other languages pass to a client. */
final class ScriptFileCheck {

    /** Scripts in languages whose drivers bind values. */
    private static final Pattern BINDING = Pattern.compile("\\.(?:py|rb|pl)$");

    /** Longer text is a file of SQL, whatever its name, and must not be copied. */
    private static final int LONGEST_COMMAND = 100_000;

    /** Checking large scripts at the same time would multiply the heap needed. */
    private static final int LONGEST_IN_PARALLEL = 1_000_000;

    private ScriptFileCheck() {}

    static CheckResult of(List<SqlSource> scripts, SqlRules checker, Consumer<String> progress) {
        Function<SqlSource, CheckResult> check = script -> {
            progress.accept(script.path());
            return of(script, checker);
        };
        boolean isParallel = !checker.collectsStatements()
                && scripts.stream().allMatch(script -> script.text().length() <= LONGEST_IN_PARALLEL);
        return SharedAllowances.of(
                scripts,
                isParallel
                        ? inParallel(scripts, check)
                        : scripts.stream().map(check).toList());
    }

    /**
     * Runs one task per script. A parallel stream would divide the list into a few equal parts, which leaves cores idle
     * because scripts differ greatly in size.
     */
    private static List<CheckResult> inParallel(List<SqlSource> scripts, Function<SqlSource, CheckResult> check) {
        List<ForkJoinTask<CheckResult>> tasks = scripts.stream()
                .map(script -> ForkJoinTask.adapt(() -> check.apply(script)))
                .toList();
        return ForkJoinTask.invokeAll(tasks).stream().map(ForkJoinTask::join).toList();
    }

    private static CheckResult of(SqlSource script, SqlRules checker) {
        boolean binds = SqlFiles.hasSqlExtension(script.path())
                || BINDING.matcher(script.path()).find();
        CommentStyle style = isOneLineCommand(script) ? CommentStyle.SHELL : CommentStyle.SQL;
        return checker.script(script, binds ? new SqlOrigin.Script(style) : new SqlOrigin.Command(style));
    }

    private static boolean isOneLineCommand(SqlSource script) {
        if (SqlFiles.hasSqlExtension(script.path()) || script.text().length() > LONGEST_COMMAND) {
            return false;
        }
        String text = script.text().text();
        int comment = text.lastIndexOf("*/");
        return !text.substring(comment < 0 ? 0 : comment + 2).strip().contains("\n");
    }
}
