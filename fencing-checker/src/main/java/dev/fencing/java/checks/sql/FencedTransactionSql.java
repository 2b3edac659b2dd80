package dev.fencing.java.checks.sql;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sqlrules.parse.Commits;
import dev.fencing.sqlrules.parse.SqlParser;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines which SQL in a file runs in a fenced transaction, and reports early commits. */
public final class FencedTransactionSql {

    private final SourceFile file;
    private final SqlParser parser;
    private final Optional<FencedConnections> flow;

    public FencedTransactionSql(ProgramIndex module, SourceFile file) {
        this.file = file;
        this.parser = module.sql();

        boolean relevant = Stream.of("FencedTransaction", "inTransaction", "InTransaction")
                        .anyMatch(text -> SourceText.contains(file, text))
                || (file.text().contains("connection")
                        && SourceText.code(file, SourceText.all(file)).contains(".connection("));
        this.flow = relevant ? Optional.of(new FencedConnections(module, file)) : Optional.empty();
    }

    public boolean covers(Span call) {
        return flow.filter(known -> known.isFenced(call)).isPresent();
    }

    public boolean covers(EnclosingMember place, SqlUse use) {
        // SQL that a private method returns is checked again where its caller executes it.
        return covers(use.at()) || (flow.isPresent() && use.is(SqlUse.Trait.RETURNED) && place.helper());
    }

    /** Returns the calls and SQL statements that commit before the claim is checked. */
    public List<Finding> earlyCommits(List<MethodState> bodies) {
        Stream<Span> statements = bodies.stream()
                .flatMap(body -> body.uses().stream())
                .filter(use -> use.isRun() && covers(use.at()))
                .filter(use ->
                        Expansion.of(use.text()).stream().anyMatch(each -> Commits.occurIn(parser.parse(each.atUse()))))
                .map(SqlUse::at);
        return Stream.concat(flow.stream().flatMap(known -> known.commits().stream()), statements)
                .map(at -> new Problem(
                                Rule.UnfencedWrite,
                                at,
                                "This may commit the fenced transaction before its claim is checked.",
                                "Move it out of inTransaction, which checks the claim and commits when the callback returns.")
                        .in(file))
                .toList();
    }
}
