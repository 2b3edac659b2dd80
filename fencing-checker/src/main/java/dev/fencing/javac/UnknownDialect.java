package dev.fencing.javac;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Notation;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.Reading;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.script.DialectFit;
import dev.fencing.sql.syntax.script.ScriptStatements;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.DialectChooser;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.parse.SqlParser;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Chooses how javac reads SQL if it does not know the database, because it sees neither a driver in runtime scope nor
 * the plugin's option. If databases disagree on a string, its SQL alone is checked for each, and the Java analysis gets
 * the reading with the fewest errors. So a statement that is wrong on all of them stays an error.
 */
final class UnknownDialect {

    private static final DialectChooser WITHOUT_DRIVER = new DialectChooser("auto", List.of());

    /** PostgreSQL's operator, as in {@code flags # 4 = 0}, which MySQL takes for a comment. */
    private static final Pattern XOR = Pattern.compile("[\\w)] ?# ?[\\w?:.]++ ?[<>=!)]");

    /** A parsed write comes first, because it may need no predicate, as in a {@code @NonJobWriter}. */
    private static final Comparator<Candidate> BY_ERRORS =
            Comparator.comparingLong(Candidate::unparsable).thenComparingLong(Candidate::errors);

    private record Candidate(Reading reading, ParsedSql sql, long unparsable, long errors, DialectFit fit) {}

    private final LeftToPlugin left;
    private final Map<String, Reading> chosen = new HashMap<>();

    /** The SQL by the hash of each statement whose parameters are numbered differently by equally good readings. */
    private final Map<String, String> unknownParameters = new HashMap<>();

    private Declarations tables = Declarations.none();

    /** The names of the declared tables and of their entities, in lower case. */
    private final Set<String> names = new HashSet<>();

    UnknownDialect(LeftToPlugin left) {
        this.left = left;
    }

    /** Sets the tables, which are known only after the module has been created with this reader. */
    void declare(Declarations all, Entities entities) {
        tables = all;
        all.names().forEach(table -> names.add(table.name()));
        entities.all().stream()
                .filter(entity -> entity.tables().stream().anyMatch(table -> names.contains(table.name())))
                .forEach(entity -> names.add(entity.name().toLowerCase(Locale.ROOT)));
    }

    Reading read(SqlText text) {
        Reading usual = WITHOUT_DRIVER.of(text);
        String lowerCase = text.text().toLowerCase(Locale.ROOT);
        if (names.stream().noneMatch(lowerCase::contains)
                || ScriptStatements.read(text, usual).ambiguous().isEmpty()) {
            return usual;
        }
        return chosen.computeIfAbsent(text.text(), key -> choose(text, usual));
    }

    /** Returns the findings that do not depend on whether a {@code ?} is a parameter or part of a comment. */
    List<Finding> remaining(List<Finding> findings) {
        List<Finding> remaining = new ArrayList<>();
        for (Finding finding : findings) {
            finding.identity()
                    .statement()
                    .map(statement -> unknownParameters.get(statement.hash()))
                    .ifPresentOrElse(left::addWithoutDialect, () -> remaining.add(finding));
        }
        return remaining;
    }

    private Reading choose(SqlText text, Reading usual) {
        // The first of several equally good readings wins, so the usual one is replaced only for a reason.
        List<Candidate> all = new ArrayList<>(List.of(check(text, usual)));
        for (Dialect database : DialectChooser.POSSIBLE) {
            // A driver does not decide if the text has the syntax of another database.
            Reading byDriver = new DialectChooser("auto", List.of(database.id())).of(text);
            if (byDriver.basis() == Reading.Basis.DRIVER) {
                all.add(check(text, new DialectChooser(database.id(), List.of()).of(text)));
            }
        }
        Candidate best = Collections.min(all, BY_ERRORS.thenComparing(Candidate::fit));
        if (!best.reading().equals(usual) || all.stream().anyMatch(other -> BY_ERRORS.compare(best, other) < 0)) {
            left.addWithoutDialect(text.text());
        }
        BindParameters parameters = BindParameters.in(best.sql());
        if (best.errors() == 0
                && all.stream()
                        .filter(other -> other.errors() == 0)
                        .anyMatch(other -> !BindParameters.in(other.sql()).equals(parameters))) {
            ScriptStatements.split(text, best.reading())
                    .forEach(each -> unknownParameters.put(
                            best.sql().storedDigest(each.tokens()).hash(), text.text()));
        }
        return best.reading();
    }

    private Candidate check(SqlText text, Reading reading) {
        SqlSource source = new SqlSource("", text, reading);
        ParsedSql sql = new SqlParser(any -> reading).parse(text);
        long unparsable =
                sql.writes().stream().filter(Write.Unreadable.class::isInstance).count();
        // A mapper statement without its method is judged by its SQL alone.
        long errors = new SqlRules(tables)
                .mapper(source.path(), ParsedSql.ofString(source), Optional.empty(), Notation.SQL).findings().stream()
                        .filter(each -> each.rule().rejectsStatement())
                        .count();
        DialectFit fit = ScriptStatements.read(text, reading).fit();
        boolean isOperator =
                fit == DialectFit.DOUBTFUL && XOR.matcher(text.text()).find();
        return new Candidate(reading, sql, unparsable, errors, isOperator ? DialectFit.GOOD : fit);
    }
}
