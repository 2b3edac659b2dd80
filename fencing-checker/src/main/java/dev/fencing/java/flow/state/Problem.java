package dev.fencing.java.flow.state;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.EarlierReports;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.strings.TextExpression;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A finding about Java code rather than SQL. If it has a {@code query}, it applies only if that may read a protected
 * table.
 */
public record Problem(
        Rule rule,
        Span at,
        Optional<String> table,
        String message,
        Optional<String> remedy,
        Optional<TextExpression> query,
        FixKind fixKind,
        FaultKind faultKind,
        Optional<EarlierReports> earlier) {

    public Problem(Rule rule, Span at, Optional<String> table, String message, Optional<String> remedy) {
        this(rule, at, table, message, remedy, Optional.empty(), FixKind.OTHER, FaultKind.OTHER, Optional.empty());
    }

    public Problem(Rule rule, Span at, String message, String fix) {
        this(rule, at, Optional.empty(), message, Optional.of(fix));
    }

    /** Describes a mapper or repository method that is declared {@code void}. */
    public static Problem returnsNoCount(Span at, String method) {
        return new Problem(
                Rule.FencedResultIgnored,
                at,
                "'" + method + "' returns void, which drops the update count. A rejected write can go unnoticed.",
                "Return int, and stop the job if it is 0.");
    }

    /** Describes a mark that the callers of its method do not see. */
    public static Problem hasUncheckedCallers(Parameter marked) {
        return new Problem(
                        Rule.UnverifiableEpoch,
                        marked.span(),
                        "The callers of this code do not see the @FencingEpoch of '" + marked.name()
                                + "', so they can pass any number.",
                        "Let them call a method of your own class or interface that marks this parameter.")
                .severe();
    }

    public Problem fixedBy(FixKind kind) {
        return new Problem(rule, at, table, message, remedy, query, kind, faultKind, earlier);
    }

    /** Returns a copy that is an error, although its rule has warnings too. */
    public Problem severe() {
        return new Problem(rule, at, table, message, remedy, query, fixKind, FaultKind.SEVERE, earlier);
    }

    /** Returns a copy that the baseline's entries for any one of these earlier reports accept. */
    public Problem replacing(Stream<CallPaths.Write> reports) {
        return new Problem(
                rule, at, table, message, remedy, query, fixKind, faultKind, EarlierReports.AnyPlace.of(reports));
    }

    public Finding in(SourceFile file) {
        return Finding.of(
                        rule,
                        new FileRange(file.path(), at.start(), at.end()),
                        table,
                        message,
                        remedy.map(Fix::of).orElse(Fix.NONE))
                .fixedBy(fixKind)
                .ofKind(faultKind)
                .replacing(earlier);
    }
}
