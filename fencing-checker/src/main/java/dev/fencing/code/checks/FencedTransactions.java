package dev.fencing.code.checks;

import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.EnclosingMember;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.transaction.TransactionFlow;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.dialect.Dialects;
import dev.fencing.sql.script.Statements;
import dev.fencing.text.Expansion;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines which SQL in a file runs in a fenced transaction, and reports early commits. */
final class FencedTransactions {

    private final SourceFile file;
    private final Optional<TransactionFlow> flow;

    FencedTransactions(ProgramIndex module, SourceFile file) {
        this.file = file;

        boolean relevant =
                Stream.of("FencedTransaction", "nTransaction", ".connection(").anyMatch(file.text()::contains);
        this.flow = relevant ? Optional.of(new TransactionFlow(module, file)) : Optional.empty();
    }

    boolean covers(Span call) {
        return flow.filter(known -> known.isFenced(call)).isPresent();
    }

    boolean covers(EnclosingMember place, SqlUse use) {
        // SQL that a private method returns is checked again where its caller executes it.
        return covers(use.at()) || (flow.isPresent() && use.is(SqlUse.Trait.RETURNED) && place.helper());
    }

    /** Returns the calls and SQL statements that commit before the claim is checked. */
    List<Finding> earlyCommits(List<MethodState> bodies) {
        Stream<Span> statements = bodies.stream()
                .flatMap(body -> body.uses().stream())
                .filter(use -> use.isRun() && covers(use.at()))
                .filter(use -> Expansion.of(use.text()).stream().anyMatch(each -> commits(each.atUse())))
                .map(SqlUse::at);
        return Stream.concat(flow.stream().flatMap(known -> known.commits().stream()), statements)
                .map(
                        at -> new Finding(
                                Rule.UnfencedWrite,
                                file.path(),
                                at.start(),
                                at.end(),
                                Optional.empty(),
                                "This may commit the fenced transaction before its claim is checked.",
                                Optional.of(
                                        "Move it out of inTransaction, which checks the claim and commits when the callback returns.")))
                .toList();
    }

    private static boolean commits(SqlText text) {
        for (var statement : Statements.split(text, Dialects.detect(text))) {
            Tokens tokens = statement.tokens();
            // MySQL also commits implicitly on BEGIN, START TRANSACTION and DDL, except for temporary tables.
            boolean control = Stream.of("COMMIT", "END", "START").anyMatch(verb -> tokens.is(0, verb))
                    || (tokens.is(0, "BEGIN") && tokens.size() <= 2);
            boolean ddl = Stream.of("CREATE", "ALTER", "DROP", "RENAME").anyMatch(verb -> tokens.is(0, verb))
                    && !tokens.is(1, "TEMPORARY")
                    && !tokens.is(1, "TEMP");
            if (control
                    || ddl
                    || (tokens.is(0, "SET")
                            && tokens.asWritten().toLowerCase(Locale.ROOT).contains("autocommit"))) {
                return true;
            }
        }
        return false;
    }
}
