package dev.fencing.java.checks.sql;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import java.util.List;

/**
 * A caption, such as a title or a log message, is not checked as SQL. This class has the captions of a file checked
 * after all if that file executes a string of unknown origin, which may be one of them. An example is
 * {@code jdbc.update(step.title())}, where a list of steps holds the statements.
 */
public final class ExecutedMessages {

    private ExecutedMessages() {}

    public static void unmark(List<MethodState> bodies) {
        List<SqlUse> uses =
                bodies.stream().flatMap(body -> body.uses().stream()).toList();
        List<SqlUse> captions = uses.stream()
                .filter(use -> use.is(SqlUse.Trait.MESSAGE) && isConstant(use))
                .toList();
        if (!captions.isEmpty() && uses.stream().anyMatch(ExecutedMessages::runsUnknownText)) {
            captions.forEach(use -> use.unmark(SqlUse.Trait.MESSAGE));
        }
    }

    /** A caption such as {@code "Update " + what} names no table, and the executing call has its own finding. */
    private static boolean isConstant(SqlUse use) {
        return Expansion.of(use.text()).stream().noneMatch(each -> each.atUse().hasHoles());
    }

    /** A parameter's text is checked where a caller passes it. */
    private static boolean runsUnknownText(SqlUse use) {
        return use.isRun()
                && Expansion.of(use.text()).stream()
                        .anyMatch(each -> each.isUnknown() && each.parameters().isEmpty());
    }
}
