package dev.fencing.sqlrules.check;

import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sql.proof.claim.ClaimProof;
import dev.fencing.sql.proof.claim.ClaimSetting;
import dev.fencing.sql.proof.claim.ClaimVerdict;
import dev.fencing.sql.proof.claim.Move;
import dev.fencing.sql.proof.claim.RowKeys;
import dev.fencing.sql.proof.fence.ClaimCheck;
import dev.fencing.sql.proof.fence.JobRowCheck;
import dev.fencing.sql.proof.fence.JobRowQuery;
import dev.fencing.sql.proof.fence.JobRowWrite;
import dev.fencing.sql.proof.fence.PossibleCheck;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.Writes;
import dev.fencing.sqlrules.message.ClaimWrites;
import dev.fencing.sqlrules.parse.Commits;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.parse.TableReads;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a SQL string does to the transaction in which it runs.
 *
 * @param flaw why it is no claim check, although it compares the epoch of a claim table
 * @param readsClaims whether it is a query that names a claim table
 * @param locksClaims whether it may lock rows of a claim table
 * @param checkedTable the {@code Fence.TRANSACTION} table that it writes with a claim check in its own condition
 * @param rowWrite how it writes a claim table
 * @param rowRead how it reads one
 * @param changesJobs whether it may change or delete existing rows of one
 */
public record StatementRole(
        Optional<Check> check,
        Optional<String> flaw,
        boolean readsClaims,
        ClaimOutput output,
        boolean mayCommit,
        boolean locksClaims,
        Optional<TableName> checkedTable,
        Optional<RowWrite> rowWrite,
        Optional<RowRead> rowRead,
        boolean changesJobs,
        Set<StatementTrait> traits) {

    /** The role of SQL that is not known. */
    public static final StatementRole UNKNOWN = new StatementRole(
            Optional.empty(),
            Optional.empty(),
            false,
            ClaimOutput.ANY_COUNT,
            true,
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            Set.of());

    /** A bind parameter, as {@link dev.fencing.finding.Bindings#boundTo} identifies it. */
    public record Bind(String name, int ordinal) {
        public static final Bind UNKNOWN = new Bind("", -1);
    }

    /**
     * A claim check; see {@link JobRowCheck.Checked}.
     *
     * @param constantKey the {@linkplain RowKeys values} of its key, if none of them is a parameter
     * @param needsHeldJob whether the code after it can rely on the job not having been given up
     */
    public record Check(
            ClaimTable table,
            Map<String, Bind> key,
            boolean hasKey,
            Bind epoch,
            Set<String> constantKey,
            boolean returnsWholeRow,
            boolean needsHeldJob,
            boolean raisesEpoch,
            boolean isAssumed) {}

    /** A write to a claim table; see {@link JobRowWrite}. It {@code grants} if it is a correct claim. */
    public record RowWrite(
            ClaimTable table,
            List<Bind> key,
            boolean isOneRow,
            boolean alwaysWrites,
            boolean grants,
            boolean sharesEpoch,
            boolean inserts,
            Set<String> keyValues) {}

    /** {@code isLocked} is set if the library adds a locking clause to a query. */
    public static StatementRole of(ParsedSql sql, Declarations declarations, boolean isLocked) {
        Tokens tokens = sql.tokens();
        List<Write> writes = sql.writes();
        boolean isOne = IntStream.range(0, tokens.size() - 1).noneMatch(at -> tokens.is(at, ";"));
        boolean isQuery = writes.isEmpty();
        boolean isOneWrite = isOne && writes.size() == 1;
        JobRowCheck.Result result = new JobRowCheck.Absent();
        if (isOne && isQuery) {
            result = JobRowCheck.of(tokens, declarations, isLocked);
        } else if (isOneWrite && (tokens.is(0, "UPDATE") || tokens.is(0, "DELETE"))) {
            result = JobRowCheck.of(writes.get(0), declarations);
        }
        boolean namesClaims = declarations.claims().stream()
                .anyMatch(table -> tokens.names().anyMatch(table.name().name()::equals));
        boolean readsClaims = isQuery && namesClaims;
        boolean locksClaims = namesClaims && (!isQuery || isLocked || TableReads.locksRows(sql));
        Optional<TableName> checkedTable = writes.stream()
                .flatMap(write -> checkedTable(write, declarations).stream())
                .findFirst();
        Optional<RowWrite> rowWrite = writes.stream()
                .flatMap(write -> JobRowWrite.of(write, declarations).stream())
                .findFirst()
                .map(each -> rowWriteOf(sql, each, isOneWrite));
        Optional<RowRead> rowRead = isOne && readsClaims
                ? JobRowQuery.of(tokens, declarations).map(each -> RowRead.of(each, tokens, isLocked))
                : Optional.empty();
        return new StatementRole(
                result instanceof JobRowCheck.Checked checked ? Optional.of(checkOf(sql, checked)) : Optional.empty(),
                result instanceof JobRowCheck.Flawed flawed ? Optional.of(flawed.why()) : Optional.empty(),
                readsClaims,
                output(sql, result, declarations),
                !Commits.areRuledOut(sql),
                locksClaims,
                checkedTable,
                rowWrite,
                rowRead,
                writes.stream().anyMatch(write -> changesJob(write, declarations)),
                StatementTrait.of(sql, declarations));
    }

    private static Check checkOf(ParsedSql sql, JobRowCheck.Checked checked) {
        return new Check(
                checked.table(),
                binds(sql.tokens(), checked.key()),
                checked.hasKey(),
                bind(sql.tokens(), checked.epoch()),
                checked.key().isEmpty() ? keyValues(sql, checked.table()) : Set.of(),
                checked.returned() == JobRowCheck.Returned.WHOLE_ROW,
                needsHeldJob(sql.writes(), checked.table()),
                sql.writes().stream().anyMatch(each -> ClaimWrites.increments(checked.table(), each)),
                /* isAssumed= */ false);
    }

    private static RowWrite rowWriteOf(ParsedSql sql, JobRowWrite found, boolean isAlone) {
        if (!isAlone) {
            // The rest of the string may write any other row, so only the table is certain.
            return new RowWrite(found.table(), List.of(), false, false, false, true, false, Set.of());
        }
        Write write = sql.writes().get(0);
        return new RowWrite(
                found.table(),
                found.key().stream().map(key -> bind(sql.tokens(), key)).toList(),
                /* isOneRow= */ found.rows() != JobRowWrite.Rows.ANY,
                /* alwaysWrites= */ found.rows() == JobRowWrite.Rows.ONE,
                grants(write, found.table()),
                found.sharesEpoch(),
                write instanceof Write.Insert,
                keyValues(sql, found.table()));
    }

    private static boolean changesJob(Write write, Declarations declarations) {
        boolean onlyAdds = Writes.onlyInserts(write);
        return Target.tableOf(write).flatMap(declarations::claim).isPresent() && !onlyAdds;
    }

    private static ClaimOutput output(ParsedSql sql, JobRowCheck.Result result, Declarations declarations) {
        if (sql.writes().isEmpty()) {
            return result instanceof JobRowCheck.Checked checked && checked.returned() == JobRowCheck.Returned.COUNT
                    ? ClaimOutput.ROW_WITH_COUNT
                    : ClaimOutput.FOUND_ROWS;
        }
        Write write = sql.writes().get(0);
        ClaimOutput usual = sql.tokens().hasAny("RETURNING", "OUTPUT") ? ClaimOutput.CHANGED_ROWS : ClaimOutput.COUNT;
        Optional<ClaimTable> table = Target.tableOf(write).flatMap(declarations::claim);
        // A check has found its row whatever it stores there.
        return table.isEmpty() || result instanceof JobRowCheck.Checked
                ? usual
                : ClaimOutput.of(sql.tokens(), write, table.get());
    }

    private static Set<String> keyValues(ParsedSql sql, ClaimTable table) {
        RowKeys keys = sql.writes().isEmpty()
                ? RowKeys.of(sql.tokens(), table)
                : RowKeys.of(sql.writes().get(0), sql.tokens(), table);
        return keys.names().collect(Collectors.toSet());
    }

    /**
     * The table's protocol reports a locking query that passes on a job which was given up, but not every such update.
     */
    private static boolean needsHeldJob(List<Write> writes, ClaimTable table) {
        return writes.stream()
                .flatMap(write ->
                        ClaimProof.moves((Write.ToTable) write, table, ProofRules.CODE, ClaimSetting.NONE, false)
                                .stream())
                .allMatch(Move::needsHeldJob);
    }

    public boolean has(StatementTrait trait) {
        return traits.contains(trait);
    }

    public boolean enqueues() {
        return rowWrite.filter(each -> each.inserts() && !each.grants()).isPresent();
    }

    /** Whether the statement gives a job to a worker. */
    public boolean grantsClaim() {
        return rowWrite.filter(RowWrite::grants).isPresent();
    }

    public boolean isAssumedCheck() {
        return check.filter(Check::isAssumed).isPresent();
    }

    /** Returns the role of the same statement if the user assumes that it is a claim check. */
    public StatementRole assuming(PossibleCheck possible, Tokens tokens) {
        Optional<JobRowCheck.Checked> known = possible.known();
        Check assumed = new Check(
                possible.table(),
                known.map(each -> binds(tokens, each.key())).orElse(Map.of()),
                known.map(JobRowCheck.Checked::hasKey).orElse(true),
                known.map(each -> bind(tokens, each.epoch())).orElse(Bind.UNKNOWN),
                Set.of(),
                false,
                false,
                false,
                true);
        Tokens main = PossibleCheck.mainPart(tokens);
        ClaimOutput result = main.is(0, "SELECT")
                ? main.hasAny("COUNT") || main.is(1, "EXISTS") ? ClaimOutput.ROW_WITH_COUNT : ClaimOutput.FOUND_ROWS
                : main.hasAny("RETURNING", "OUTPUT") ? ClaimOutput.CHANGED_ROWS : ClaimOutput.COUNT;
        return new StatementRole(
                Optional.of(assumed),
                Optional.empty(),
                readsClaims,
                result,
                false,
                true,
                checkedTable,
                rowWrite,
                rowRead,
                changesJobs,
                traits);
    }

    /** Returns the parameters whose values a proof needs. */
    public List<Bind> binds() {
        List<Bind> all = new ArrayList<>();
        check.ifPresent(each -> all.addAll(each.key().values()));
        check.map(Check::epoch).filter(epoch -> !epoch.equals(Bind.UNKNOWN)).ifPresent(all::add);
        rowWrite.ifPresent(each -> all.addAll(each.key()));
        rowRead.ifPresent(each -> all.addAll(each.key()));
        rowRead.ifPresent(each -> all.addAll(each.parameters()));
        return List.copyOf(all);
    }

    /** Returns the role of the same statement where its result cannot be trusted. */
    public StatementRole withoutCheck(Optional<String> why) {
        Optional<RowWrite> ofAnyRow = rowWrite.map(each -> new RowWrite(
                each.table(), List.of(), false, false, false, each.sharesEpoch(), each.inserts(), each.keyValues()));
        return new StatementRole(
                Optional.empty(),
                check.isPresent() && why.isPresent() ? why : flaw,
                readsClaims,
                output,
                mayCommit,
                locksClaims,
                checkedTable,
                ofAnyRow,
                rowRead.flatMap(each -> why.map(each::flawed)),
                changesJobs,
                traits);
    }

    private static Optional<TableName> checkedTable(Write write, Declarations declarations) {
        return Target.tableOf(write)
                .flatMap(declarations::fenced)
                .filter(table -> !table.hasEpochColumn()
                        && write instanceof Write.ToTable toTable
                        && ClaimCheck.of(toTable, ProofRules.CODE, declarations) instanceof ClaimCheck.Checked)
                .map(FencedTable::name);
    }

    private static boolean grants(Write write, ClaimTable table) {
        return ClaimProof.check((Write.ToTable) write, table, ProofRules.CODE, ClaimSetting.NONE.asClaimMethod())
                        instanceof ClaimVerdict.Sound sound
                && sound.claims();
    }

    private static Map<String, Bind> binds(Tokens statement, Map<String, Token> parameters) {
        Map<String, Bind> all = new TreeMap<>();
        parameters.forEach((column, parameter) -> all.put(column, bind(statement, parameter)));
        return all;
    }

    static Bind bind(Tokens statement, Token parameter) {
        return new Bind(parameter.value(), RowKeys.ordinal(statement, parameter));
    }
}
