package dev.fencing.rule.check;

import dev.fencing.proof.ProofRules;
import dev.fencing.proof.fence.ClaimCheck;
import dev.fencing.proof.fence.JobRowCheck;
import dev.fencing.rule.parse.Commits;
import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.rule.parse.TableReads;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import dev.fencing.write.Target;
import dev.fencing.write.Write;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a SQL string does to the transaction in which it runs.
 *
 * @param flaw why it is no claim check, although it compares the epoch of a claim table
 * @param returnsRows whether its result is rows rather than an update count
 * @param locksClaims whether it may lock rows of a claim table
 * @param checkedTable the {@code Fence.TRANSACTION} table that it writes with a claim check in its own condition
 */
public record StatementRole(
        Optional<Check> check,
        Optional<String> flaw,
        boolean isQuery,
        boolean returnsRows,
        boolean mayCommit,
        boolean locksClaims,
        Optional<TableName> checkedTable) {

    /** The role of SQL that is not known. */
    public static final StatementRole UNKNOWN =
            new StatementRole(Optional.empty(), Optional.empty(), false, false, true, false, Optional.empty());

    /** A bind parameter, as {@link dev.fencing.rule.Bindings#boundTo} identifies it. */
    public record Bind(String name, int ordinal) {}

    /** A claim check; see {@link JobRowCheck.Checked}. */
    public record Check(ClaimTable table, Map<String, Bind> key, Bind epoch, boolean counts) {}

    /** {@code isLocked} is set if the library adds a locking clause to a query. */
    public static StatementRole of(ParsedSql sql, Declarations declarations, boolean isLocked) {
        Tokens tokens = sql.tokens();
        List<Write> writes = sql.writes();
        boolean isOne = IntStream.range(0, tokens.size() - 1).noneMatch(at -> tokens.is(at, ";"));
        boolean isQuery = writes.isEmpty();
        JobRowCheck.Result result = isOne && isQuery
                ? JobRowCheck.of(tokens, declarations, isLocked)
                : isOne && writes.size() == 1 && (tokens.is(0, "UPDATE") || tokens.is(0, "DELETE"))
                        ? JobRowCheck.of(writes.get(0), declarations)
                        : new JobRowCheck.Absent();
        boolean namesClaims = declarations.claims().stream()
                .anyMatch(table -> tokens.list().stream()
                        .map(tokens::nameOf)
                        .anyMatch(table.name().name()::equals));
        return new StatementRole(
                result instanceof JobRowCheck.Checked checked
                        ? Optional.of(new Check(
                                checked.table(),
                                binds(tokens, checked.key()),
                                bind(tokens, checked.epoch()),
                                checked.counts()))
                        : Optional.empty(),
                result instanceof JobRowCheck.Flawed flawed ? Optional.of(flawed.why()) : Optional.empty(),
                isQuery,
                isQuery || tokens.list().stream().anyMatch(token -> token.is("RETURNING") || token.is("OUTPUT")),
                !Commits.areRuledOut(sql),
                namesClaims && (!isQuery || isLocked || TableReads.locksRows(sql)),
                writes.stream()
                        .flatMap(write -> checkedTable(write, declarations).stream())
                        .findFirst());
    }

    /** Returns the parameters whose values a proof needs. */
    public List<Bind> binds() {
        return check.stream()
                .flatMap(each -> Stream.concat(each.key().values().stream(), Stream.of(each.epoch())))
                .toList();
    }

    /** Returns the role of the same statement where its result cannot be trusted. */
    public StatementRole withoutCheck(Optional<String> why) {
        return new StatementRole(
                Optional.empty(),
                check.flatMap(any -> why).or(() -> flaw),
                isQuery,
                returnsRows,
                mayCommit,
                locksClaims,
                checkedTable);
    }

    private static Optional<TableName> checkedTable(Write write, Declarations declarations) {
        return write instanceof Write.ToTable toTable && toTable.target().name() instanceof Target.Name.Known known
                ? declarations
                        .fenced(known.table())
                        .filter(table -> !table.hasEpochColumn()
                                && ClaimCheck.of(toTable, ProofRules.CODE, declarations) instanceof ClaimCheck.Checked)
                        .map(FencedTable::name)
                : Optional.empty();
    }

    private static Map<String, Bind> binds(Tokens statement, Map<String, Token> parameters) {
        Map<String, Bind> all = new TreeMap<>();
        parameters.forEach((column, parameter) -> all.put(column, bind(statement, parameter)));
        return all;
    }

    private static Bind bind(Tokens statement, Token parameter) {
        long before = statement.list().stream()
                .filter(token -> token.kind() == TokenKind.PARAMETER && token.start() < parameter.start())
                .count();
        return new Bind(parameter.value(), (int) before);
    }
}
