package dev.fencing.sqlrules.check;

import dev.fencing.finding.Rule;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.parse.ParsedScript.Step;
import dev.fencing.sqlrules.result.PendingResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reports {@code EpochCounterReset} for the statements after which a shared counter may issue its epochs again. */
final class CounterRules {

    private record Reset(TableName counter, PendingResult result) {}

    private final EpochCounters counters;
    private final Declarations declarations;
    private final boolean inHistory;
    private final List<Reset> resets = new ArrayList<>();
    private final Set<String> created = new HashSet<>();
    private final Set<String> createdEarlier = new HashSet<>();
    private boolean createsDeclaredTable;

    CounterRules(EpochCounters counters, Declarations declarations, SqlOrigin origin) {
        this.counters = counters;
        this.declarations = declarations;
        this.inHistory = origin instanceof SqlOrigin.Migration;
    }

    void check(Step step) {
        Tokens tokens = step.statement().tokens();
        if (tokens.is(0, "CREATE") || tokens.is(0, "ALTER") || tokens.is(0, "DROP")) {
            checkSequence(step, TokenCursor.of(tokens));
        } else if (tokens.is(0, "SELECT")) {
            checkSetValue(step, TokenCursor.of(tokens));
        }
        for (SchemaChange change : step.changes()) {
            if (change instanceof SchemaChange.DropTable drop) {
                add(step, drop.table(), "drops");
            } else if (change instanceof SchemaChange.CreateTable create) {
                created.add(create.table().name());
                createsDeclaredTable |= declarations.fenced(create.table()).isPresent()
                        || declarations.claim(create.table()).isPresent();
            }
        }
        for (Write write : step.writes()) {
            if (write instanceof Write.ToTable toTable
                    && toTable.target().name() instanceof Target.Name.Known known
                    && counters.has(known.table())) {
                if (write instanceof Write.Delete || write.at().is(0, "TRUNCATE")) {
                    add(step, known.table(), "empties");
                } else if (write instanceof Write.Update update
                        && update.assignments().stream().anyMatch(each -> mayLower(each.value()))) {
                    add(step, known.table(), "may set back");
                }
            }
        }
    }

    /**
     * Returns the findings of the migration or script that just ended. One that sets the counter up may give it any
     * value.
     *
     * @param resetsEpochs whether it has also set the stored epochs
     */
    List<PendingResult> endMigration(boolean resetsEpochs) {
        created.removeIf(name -> createdEarlier.contains(name) || !(inHistory || createsDeclaredTable));
        List<PendingResult> results = resets.stream()
                .filter(reset ->
                        !resetsEpochs && !created.contains(reset.counter().name()))
                .map(Reset::result)
                .toList();
        createdEarlier.addAll(created);
        resets.clear();
        created.clear();
        return results;
    }

    private void checkSequence(Step step, TokenCursor code) {
        boolean replaces = code.is(1, "OR") && code.is(2, "REPLACE");
        int at = replaces ? 3 : 1;
        if (!code.is(at++, "SEQUENCE")) {
            return;
        }
        while (code.isAny(at, "IF", "NOT", "EXISTS")) {
            at++;
        }
        for (Tokens part : code.split(at, code.size())) {
            TokenCursor item = TokenCursor.of(part);
            name(item).ifPresent(counter -> {
                if (code.is(0, "CREATE")) {
                    created.add(counter.name());
                }
                if (code.is(0, "DROP")) {
                    add(step, counter, "drops");
                } else if (replaces || (code.is(0, "ALTER") && part.hasAny("RESTART"))) {
                    add(step, counter, "restarts");
                } else if (code.is(0, "ALTER") && countsDown(item)) {
                    add(step, counter, "sets back");
                }
            });
        }
    }

    /** MariaDB's {@code SETVAL}, which takes a name instead of a string, never lowers a sequence. */
    private void checkSetValue(Step step, TokenCursor code) {
        for (int i = 0; i < code.size(); i++) {
            if (code.is(i, "SETVAL") && code.is(i + 1, "(") && code.isKind(i + 2, TokenKind.STRING)) {
                List<Tokens> arguments = code.split(i + 2, code.closing(i + 1));
                if (arguments.size() > 1 && mayLower(arguments.get(1))) {
                    TableName.parse(code.get(i + 2).value()).ifPresent(counter -> add(step, counter, "may set back"));
                }
            }
        }
    }

    /** Whether a new value subtracts, or is computed from nothing that the database holds. */
    private static boolean mayLower(Tokens value) {
        // The word in 1::bigint is only a type.
        boolean readsDatabase = value.has(TokenKind.QUOTED_NAME)
                || IntStream.range(0, value.size())
                        .anyMatch(i -> value.get(i).kind() == TokenKind.WORD && !value.is(i - 1, "::"));
        return !value.isEmpty() && (!readsDatabase || value.hasAny("-"));
    }

    private static boolean countsDown(TokenCursor options) {
        return IntStream.range(0, options.size())
                .anyMatch(i -> options.is(i, "INCREMENT") && (options.is(i + 1, "-") || options.is(i + 2, "-")));
    }

    private static Optional<TableName> name(TokenCursor code) {
        int last = 0;
        while (code.is(last + 1, ".")) {
            last += 2;
        }
        return code.isName(last) ? Optional.of(TableName.of(code.lowerCase(last))) : Optional.empty();
    }

    private void add(Step step, TableName counter, String verb) {
        if (!counters.has(counter)) {
            return;
        }
        // An allowance must name a declared table, so the finding belongs to one whose claims use the counter.
        Stream.concat(
                        declarations.claims().stream().map(ClaimTable::name),
                        declarations.fenced().stream().map(FencedTable::name))
                .findFirst()
                .ifPresent(table -> resets.add(new Reset(counter, result(step, table, diagnostic(counter, verb)))));
    }

    private static Diagnostic diagnostic(TableName counter, String verb) {
        return Diagnostic.of(
                Rule.EpochCounterReset,
                "This statement " + verb + " " + counter.name() + ", the counter that epochs come from. Rows reject"
                        + " a healthy job whose epoch is lower than theirs.",
                "Keep the counter, and only move it forward. After a restore, use reset-epochs.");
    }

    private static PendingResult result(Step step, TableName table, Diagnostic diagnostic) {
        return PendingResult.ofChange(step, step.statement().tokens(), table, Optional.of(diagnostic));
    }
}
