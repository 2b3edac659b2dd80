package dev.fencing.sqlrules.check;

import dev.fencing.finding.Indirection;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.ProofRules;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.Table;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sqlrules.classify.SqlStringClassifier;
import dev.fencing.sqlrules.context.ClaimTableEvidence;
import dev.fencing.sqlrules.context.DeclaredTable;
import dev.fencing.sqlrules.context.DeclaredTables;
import dev.fencing.sqlrules.context.EpochBindings;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import dev.fencing.sqlrules.context.ProtocolCollector;
import dev.fencing.sqlrules.context.SeenUpdate;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.context.TableResolver;
import dev.fencing.sqlrules.context.WrittenTable;
import dev.fencing.sqlrules.fix.FixAdvisor;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.parse.ParsedScript.Step;
import dev.fencing.sqlrules.result.PendingResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks a write against the tables that are protected at this point, by passing it to the rules for its target.
 *
 * <p>Only the first rule that applies is reported: {@code UnparsableSql}, {@code UnverifiableWrite},
 * {@code UnfencedWrite}, {@code IndirectWrite}, {@code EpochReset}, the claim-table rules,
 * {@code MissingEpochPredicate}, {@code EpochNotFromClaim}, {@code EpochNotAdvanced}.
 */
final class WriteChecker {

    private final DeclaredTables tables;
    private final TableResolver resolver;
    private final SqlOrigin origin;
    private final UnknownTargetRules unknownTargetRules;
    private final RowFenceRules rowFenceRules;
    private final ClaimCheckRules claimCheckRules;
    private final ClaimRules claimRules;
    private final EpochBindings bindings;
    private final ProtocolCollector protocols;

    /**
     * The result for one write and table.
     *
     * @param reset the written table, if the write is an unfenced UPDATE of only its epoch column
     */
    record Result(PendingResult pending, Optional<DeclaredTable> reset) {

        static Result of(PendingResult pending) {
            return new Result(pending, Optional.empty());
        }
    }

    WriteChecker(
            DeclaredTables tables,
            TableResolver resolver,
            SqlOrigin origin,
            EpochBindings bindings,
            ClaimTableEvidence evidence,
            EpochCounters counters,
            ProtocolCollector protocols) {
        this.tables = tables;
        this.bindings = bindings;
        this.protocols = protocols;
        this.resolver = resolver;
        this.origin = origin;
        this.unknownTargetRules = new UnknownTargetRules(tables, origin);
        this.claimCheckRules = new ClaimCheckRules(tables.declarations(), origin, bindings.withTickets());
        this.rowFenceRules = new RowFenceRules(tables.declarations(), origin, bindings, claimCheckRules);
        this.claimRules = new ClaimRules(origin, bindings.withTickets(), evidence, counters, protocols);
    }

    /**
     * Checks a write, and returns its results for the protected tables that it reaches. The list is empty if it reaches
     * none.
     */
    List<Result> check(Step step, Write write, Schema schema, Predicate<DeclaredTable> isProtected) {
        if (write instanceof Write.ToTable toTable) {
            if (!origin.isKnownSql() && SqlStringClassifier.isEnglish(toTable)) {
                return List.of();
            }
            if (toTable.target().name() instanceof Target.Name.Known known) {
                return checkNamed(step, toTable, known.table(), schema, isProtected);
            }
            watch(step, write, Optional.empty());
        }
        return unknownTargetRules.check(step, write, isProtected).stream()
                .map(Result::of)
                .toList();
    }

    /** Checks a statement that writes nothing, but may be a claim check. */
    List<PendingResult> checkQuery(Step step) {
        return claimRules.checkQueries(step, step.statement().tokens(), WriteScope.script(), origin.rules(), tables);
    }

    /** Checks the claim checks within the writes to fenced tables. A statement with many targets is read once. */
    List<PendingResult> checkQueriesIn(Step step, List<Write> writes) {
        List<PendingResult> results = new ArrayList<>();
        IdentityHashMap<SqlText, Set<List<Integer>>> ranges = new IdentityHashMap<>();
        for (Write write : tables.declarations().claims().isEmpty() ? List.<Write>of() : writes) {
            Tokens at = write.at();
            if (Target.tableOf(write).flatMap(tables.declarations()::fenced).isPresent()
                    && ranges.computeIfAbsent(at.text(), any -> new HashSet<>()).add(List.of(at.start(), at.end()))) {
                results.addAll(claimRules.checkQueries(step, at, write.writeScope(), proofRules(step, write), tables));
            }
        }
        return results;
    }

    private List<Result> checkNamed(
            Step step, Write.ToTable write, TableName name, Schema schema, Predicate<DeclaredTable> isProtected) {
        List<Result> results = new ArrayList<>();
        for (WrittenTable target : resolver.written(name, schema)) {
            if (!isProtected.test(target.declared())) {
                continue;
            }
            ProofRules rules = proofRules(step, write)
                    .withWording(origin.wording(target.declared().name()));
            WriteOutcome outcome = check(new DeclaredWrite(step, write, target, schema, rules));
            TableName table = target.declared().name();
            watch(step, write, Optional.of(table));
            PendingResult pending = PendingResult.ofWrite(step, write, List.of(table), outcome.diagnostic())
                    .settingEpoch(setsEpoch(write, target));
            Result result = new Result(
                    write.writeScope().isTriggered() && !target.declared().hasEpochColumn()
                            ? pending.through(new Indirection.Link(Set.of(IndirectWriteFinder.link(table, write))))
                            : pending,
                    outcome.isReset() ? Optional.of(target.declared()) : Optional.empty());
            if (outcome.isRejected()) {
                return List.of(result);
            }
            results.add(result);
        }
        return results.isEmpty() ? checkTruncateCascade(step, write, name, schema, isProtected) : results;
    }

    private void watch(Step step, Write write, Optional<TableName> table) {
        protocols
                .watcher()
                .ifPresent(survey ->
                        SeenUpdate.of(step, write, table, origin, bindings).ifPresent(survey));
    }

    private WriteOutcome check(DeclaredWrite write) {
        DeclaredTable declared = write.target().declared();
        if (write.write() instanceof Write.Unreadable unreadable) {
            // A transaction fences whatever the statement does, so only its target matters.
            return !declared.hasEpochColumn()
                            && !unreadable.isIncomplete()
                            && !checkParsed(write).isRejected()
                    ? WriteOutcome.of(Optional.empty())
                    : WriteOutcome.violation(
                            Messages.unparsable(write.kind(), declared.name(), unreadable, write.wording()));
        }
        return checkParsed(write);
    }

    private WriteOutcome checkParsed(DeclaredWrite write) {
        DeclaredTable declared = write.target().declared();
        if (declared instanceof DeclaredTable.Claims claims) {
            return claimRules.check(write, claims.table(), tables);
        }
        FencedTable table = ((DeclaredTable.Fenced) declared).table();
        if (write.isTopLevel() && origin.context().nonJobReason(table.name()).isPresent()) {
            return WriteOutcome.of(NonJobRules.check(write, write.target().rename(table), origin.context()));
        }
        Optional<Diagnostic> notPermitted = PermissionRules.check(origin, write.kind(), table);
        return table.hasEpochColumn()
                ? rowFenceRules.check(write, table, notPermitted)
                : WriteOutcome.of(notPermitted.or(() -> claimCheckRules.transaction(write, table)));
    }

    /** {@code TRUNCATE … CASCADE} of an undeclared table also empties the fenced tables that refer to it. */
    private List<Result> checkTruncateCascade(
            Step step, Write.ToTable write, TableName truncated, Schema schema, Predicate<DeclaredTable> isProtected) {
        boolean cascades = write instanceof Write.NeverFenced never
                && never.kind().equals("TRUNCATE")
                && write.at().hasAny("CASCADE");
        if (!cascades) {
            return List.of();
        }
        for (Table child : schema.referringTo(truncated)) {
            for (DeclaredTable table : resolver.declared(child, schema)) {
                if (table instanceof DeclaredTable.Fenced fenced
                        && isProtected.test(table)
                        && !writesDirectly(step, table)) {
                    Wording wording = origin.wording(table.name());
                    Diagnostic diagnostic = new FixAdvisor(step, write, origin, wording)
                            .adapt(Messages.truncateCascade(truncated, fenced.table()), table.name());
                    return List.of(Result.of(
                            PendingResult.ofWrite(step, write, List.of(table.name()), Optional.of(diagnostic))));
                }
            }
        }
        return List.of();
    }

    private static boolean writesDirectly(Step step, DeclaredTable table) {
        return step.writes().stream()
                .flatMap(write -> Target.tableOf(write).stream())
                .anyMatch(table.name()::matches);
    }

    IndirectWriteRules indirect() {
        return new IndirectWriteRules(origin, this, claimCheckRules);
    }

    ProofRules proofRules(Step step, Write write) {
        ProofRules rules = write.writeScope().kind() == WriteScope.Kind.SCRIPT ? origin.rules() : ProofRules.ROUTINE;
        return rules.withWritesTakingTurns(step.script().dialect().writesTakeTurns())
                .withClaimTables(tables.claimTableNames());
    }

    private static boolean setsEpoch(Write.ToTable write, WrittenTable target) {
        if (!(write instanceof Write.Update update) || !(target.declared() instanceof DeclaredTable.Fenced fenced)) {
            return false;
        }
        FencedTable table = target.rename(fenced.table());
        return update.assignments().stream()
                .map(Assignment::column)
                .anyMatch(column -> column.equalsIgnoreCase(table.epochColumn())
                        || table.sequenceColumn()
                                .filter(column::equalsIgnoreCase)
                                .isPresent());
    }
}
