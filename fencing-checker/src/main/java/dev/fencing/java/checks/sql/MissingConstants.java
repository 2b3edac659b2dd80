package dev.fencing.java.checks.sql;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.SqlText;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reports a constant that is not on the class path once per file, if mapper annotations put it before whole statements.
 * Those are checked, so one review of the constant settles all of its uses.
 */
public final class MissingConstants {
    private static final Pattern CONSTANT = Pattern.compile("([\\w.]++)\\s*+\\+\\s*+\"");

    private final SourceFile file;
    private final Map<String, Integer> firstUses = new HashMap<>();

    public MissingConstants(SourceFile file) {
        this.file = file;
    }

    /** Returns the finding to report in place of one, or nothing if its constant has been reported. */
    public Optional<Finding> report(Finding finding, SqlUse use, Alternative text) {
        if (finding.rule() != Rule.UnverifiableSql || use.language() != Language.MAPPER) {
            return Optional.of(finding);
        }
        SqlText sql = text.atUse();
        Matcher name = CONSTANT.matcher(file.written(use.at()));
        if (sql.text().indexOf(SqlText.HOLE) != 0
                || !name.lookingAt()
                || !SqlValues.isWhole(new Value.Text(new TextExpression.Literal(sql.slice(1, sql.length()))))) {
            return Optional.of(finding);
        }
        int first = firstUses.computeIfAbsent(name.group(1), key -> finding.start());
        if (first != finding.start()) {
            return Optional.empty();
        }
        return Optional.of(finding.saying(
                "The value of " + name.group(1) + " is unknown, so the statements that start with it may write"
                        + " a fenced table.",
                "Put its library on the class path of the check."));
    }
}
