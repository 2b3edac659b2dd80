package dev.fencing.javac;

import dev.fencing.code.JavaChecker;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.rule.CodeSummary;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Severity;
import dev.fencing.rule.classify.SqlShapes;
import dev.fencing.rule.parse.DialectChooser;
import dev.fencing.rule.parse.SqlParser;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Reading;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.script.Statements;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides which errors javac leaves to the plugin because it does not know the database. It sees neither a driver in
 * runtime scope nor the plugin's option. So an error stands only if the code is wrong with each possible driver.
 */
final class UnknownDialect {

    private final DialectChooser chooser = new DialectChooser("auto", List.of());
    private final Map<Dialect, JavaChecker> checkers = new HashMap<>();

    /** The strings on which databases disagree, in lower case. */
    private final Set<String> ambiguous = new HashSet<>();

    /** Returns the reading of a string for the main analysis. */
    Reading read(SqlText text) {
        Reading reading = chooser.of(text);
        if (SqlShapes.hasClause(text.text())
                && !Statements.read(text, reading).ambiguous().isEmpty()) {
            ambiguous.add(text.text().toLowerCase(Locale.ROOT));
        }
        return reading;
    }

    /** Returns the errors of a file that some driver would remove. */
    Set<Finding> refutable(
            List<Finding> findings, SourceFile file, Declarations tables, Function<SqlParser, JavaChecker> newChecker) {
        List<Finding> errors = errors(findings);
        Set<Finding> refutable = new HashSet<>();
        // The further analyses can change something only if an ambiguous string names a declared table.
        if (errors.isEmpty() || tables.names().stream().noneMatch(this::isInAmbiguousString)) {
            return refutable;
        }
        Set<Integer> places = errors.stream().map(Finding::start).collect(Collectors.toSet());
        for (Dialect database : DialectChooser.POSSIBLE) {
            JavaChecker checker = checkers.computeIfAbsent(
                    database, key -> newChecker.apply(SqlParser.forDialect("auto", List.of(key.id()))));
            List<Finding> removed = new ArrayList<>(errors);
            for (Finding other : errors(checker.check(file).findings())) {
                // The fault of a write may be shown elsewhere in its method, such as at a bound value.
                boolean hasMoved = !places.contains(other.start());
                removed.removeIf(each -> hasMoved ? member(each).equals(member(other)) : each.start() == other.start());
            }
            refutable.addAll(removed);
        }
        return refutable;
    }

    private boolean isInAmbiguousString(TableName table) {
        return ambiguous.stream().anyMatch(text -> text.contains(table.name()));
    }

    private static List<Finding> errors(List<Finding> findings) {
        return findings.stream()
                .filter(each -> each.rule().defaultSeverity() == Severity.ERROR)
                .toList();
    }

    private static String member(Finding finding) {
        return finding.code().map(CodeSummary::member).orElse("");
    }
}
