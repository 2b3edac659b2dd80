package dev.fencing.rule.check;

import dev.fencing.proof.ProofRules;
import dev.fencing.proof.claim.ClaimProof;
import dev.fencing.proof.claim.ClaimSetting;
import dev.fencing.proof.claim.ClaimVerdict;
import dev.fencing.proof.fence.FenceProof;
import dev.fencing.proof.fence.Verdict;
import dev.fencing.rule.Rule;
import dev.fencing.rule.classify.SqlStringClassifier;
import dev.fencing.rule.context.DeclaredTable;
import dev.fencing.rule.context.DeclaredTables;
import dev.fencing.rule.context.EpochBindings;
import dev.fencing.rule.context.EpochRestarts;
import dev.fencing.rule.context.InsertColumns;
import dev.fencing.rule.context.ParsedScript;
import dev.fencing.rule.context.ParsedScript.Step;
import dev.fencing.rule.context.ProtectionTimeline;
import dev.fencing.rule.context.ProtectionTimeline.Hit;
import dev.fencing.rule.context.SqlOrigin;
import dev.fencing.rule.fix.Additions;
import dev.fencing.rule.fix.Fixes;
import dev.fencing.rule.fix.VerifiedFix;
import dev.fencing.rule.message.ClaimMessages;
import dev.fencing.rule.message.Messages;
import dev.fencing.rule.message.WriteKindNames;
import dev.fencing.rule.result.Diagnostic;
import dev.fencing.rule.result.PendingResult;
import dev.fencing.schema.Schema;
import dev.fencing.schema.Table;
import dev.fencing.sql.Dialect;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import dev.fencing.write.Assignment;
import dev.fencing.write.Target;
import dev.fencing.write.Write;
import dev.fencing.write.WriteScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Says of one write whether it is right, and if not, by the first rule that applies: {@code UnparsableSql},
 * {@code UnverifiableWrite}, {@code UnfencedWrite}, {@code IndirectWrite}, {@code EpochReset}, the claim-table rules,
 * {@code MissingEpochPredicate}, {@code EpochNotFromClaim}, {@code EpochNotAdvanced}.
 */
public final class WriteChecker {

    private final DeclaredTables guards;
    private final ProtectionTimeline protection;
    private final SqlOrigin place;
    private final EpochBindings bindings;
    private final ClaimCheckRules claimChecks;
    private final ClaimRules claimRules;

    public WriteChecker(
            DeclaredTables guards,
            ProtectionTimeline protection,
            SqlOrigin place,
            EpochBindings bindings,
            EpochRestarts restarts) {
        this.claimRules = new ClaimRules(place, bindings, restarts);
        this.guards = guards;
        this.protection = protection;
        this.place = place;
        this.bindings = bindings;
        this.claimChecks = new ClaimCheckRules(guards.declarations(), place, bindings);
    }

    /**
     * What is to be said of a write.
     *
     * @param draft the judgement, before the allowances
     * @param reset the table whose epoch the write sets by hand, if that is all it does
     */
    record Judged(PendingResult draft, Optional<DeclaredTable> reset) {}

    /**
     * Judges a write; nothing if it concerns no declared table.
     *
     * @param counts which declared tables are protected by now
     */
    List<Judged> judge(Step step, Write write, Schema now, Predicate<DeclaredTable> counts) {
        if (write instanceof Write.ToTable toTable) {
            return toTable(step, toTable, now, counts);
        }
        boolean any = judgesSchema() && guards.all().stream().anyMatch(counts);
        return any ? List.of(judged(step, write, List.of(), Optional.empty(), Messages.unknownText())) : List.of();
    }

    /** Whether changes of the schema, and text that is not known, count here: a sentence may begin like one. */
    boolean judgesSchema() {
        return !(place instanceof SqlOrigin.Code code) || code.java().run();
    }

    /** Returns the fault of a write that sets only the epoch of this table. */
    Diagnostic reset(DeclaredTable table) {
        return place instanceof SqlOrigin.Mapper && table instanceof DeclaredTable.Fenced fenced
                ? Messages.resetInMapper(fenced.table(), place.placeholder())
                : Messages.reset(table);
    }

    private List<Judged> toTable(Step step, Write.ToTable write, Schema now, Predicate<DeclaredTable> counts) {
        String kind = WriteKindNames.of(write);
        if (isProse(write)) {
            return List.of();
        }
        if (write.target().name() instanceof Target.Name.Partial partial) {
            List<TableName> possible = guards.possible(partial).stream()
                    .filter(counts)
                    .map(DeclaredTable::name)
                    .distinct()
                    .toList();
            return possible.isEmpty()
                    ? List.of()
                    : List.of(judged(
                            step, write, possible, Optional.of(kind), Messages.unverifiable(kind, possible, place)));
        }
        TableName written = ((Target.Name.Known) write.target().name()).table();
        List<Hit> hits = protection.written(written, now).stream()
                .filter(h -> counts.test(h.guard()))
                .toList();
        List<Judged> judged = new ArrayList<>();
        for (Hit hit : hits) {
            if (write instanceof Write.Unreadable unreadable) {
                Diagnostic fault = Messages.unparsable(kind, hit.guard().name(), unreadable.why());
                return List.of(judged(step, write, List.of(hit.guard().name()), Optional.of(kind), fault));
            }
            Judged one = hit.guard() instanceof DeclaredTable.Fenced fenced
                    ? fenced(step, write, kind, fenced, hit, now)
                    : claims(step, write, kind, (DeclaredTable.Claims) hit.guard(), hit);
            judged.add(one);
            if (one.draft()
                    .fault()
                    .filter(fault -> fault.rule() != Rule.UnfencedInsert)
                    .isPresent()) {
                return List.of(one);
            }
        }
        return judged.isEmpty() ? truncateCascade(step, write, written, now, counts) : judged;
    }

    private Judged fenced(
            Step step, Write.ToTable write, String kind, DeclaredTable.Fenced guard, Hit hit, Schema now) {
        FencedTable table = guard.table();
        Optional<Diagnostic> forbidden = WritePermissions.check(place, kind, table);
        FencedTable seen = ProtectionTimeline.seen(table, hit);
        Dialect dialect = step.unit().source().dialect();
        if (place.context().nonJobReason(table.name()).isPresent()
                && write.surroundings().kind() == WriteScope.Kind.SCRIPT) {
            return judged(
                    step,
                    write,
                    table.name(),
                    kind,
                    NonJobRules.check(InsertColumns.resolve(write, now, dialect), seen, place.context()));
        }
        if (!table.hasEpochColumn()) {
            return judged(
                    step,
                    write,
                    table.name(),
                    kind,
                    forbidden.or(() -> claimChecks
                            .transaction(write, table, rules(step, write))
                            .map(fault -> mended(step, write, table.name(), fault, Optional::empty))));
        }
        Function<Write.ToTable, Verdict> proof = w -> FenceProof.prove(
                InsertColumns.resolve(w, now, dialect), seen, rules(step, write), guards.declarations());
        if (write instanceof Write.NeverFenced never) {
            boolean takesPlace = !hit.as().equals(table.name());
            boolean brings = takesPlace
                    && never.copy()
                            .map(proof)
                            .filter(v -> v instanceof Verdict.Fenced)
                            .isPresent();
            if (brings && forbidden.isEmpty()) {
                return right(step, write, table.name(), kind);
            }
            Diagnostic fault = forbidden.orElseGet(() ->
                    mended(step, write, table.name(), Messages.neverFenced(never.kind(), table), Optional::empty));
            return judged(step, write, table.name(), kind, fault);
        }
        Verdict verdict = proof.apply(write);
        Optional<Diagnostic> fault = fault(write, kind, guard, hit, verdict, dialect);
        if (!isIndirect(write) && !(verdict instanceof Verdict.Fenced)) {
            Supplier<Optional<VerifiedFix>> remedy = () -> VerifiedFix.of(
                    write,
                    step.statement().tokens(),
                    Fixes.of(write, seen, verdict, place, dialect),
                    dialect,
                    repaired -> proof.apply(repaired) instanceof Verdict.Fenced);
            fault = fault.map(f -> place.showsWhole()
                    ? mended(step, write, table.name(), f, remedy)
                    : added(f, Additions.to(write, seen, verdict, place)));
        }
        if (forbidden.isPresent()) {
            Optional<String> statement =
                    verdict instanceof Verdict.Fenced ? Optional.empty() : fault.flatMap(Diagnostic::remedy);
            return judged(step, write, table.name(), kind, forbidden.get().alsoAdvising(statement));
        }
        if (fault.isEmpty()) {
            return judged(
                    step, write, table.name(), kind, claimChecks.insert(write, table, verdict, rules(step, write)));
        }
        boolean reset = !isIndirect(write)
                && !(place instanceof SqlOrigin.Code)
                && setsOnly(write, hit.epochColumn().orElse(""));
        return reset
                ? new Judged(draft(step, write, List.of(table.name()), Optional.of(kind), fault), Optional.of(guard))
                : judged(step, write, table.name(), kind, fault.get());
    }

    private Optional<Diagnostic> fault(
            Write.ToTable write, String kind, DeclaredTable.Fenced guard, Hit hit, Verdict verdict, Dialect dialect) {
        FencedTable table = guard.table();
        String hidden = hit.epochColumn().isPresent()
                ? ""
                : "its target " + hit.as() + " does not expose " + table.epochColumn();
        Optional<Diagnostic> fault;
        if (verdict instanceof Verdict.Fenced fenced) {
            fault = bindings.other(fenced.uses()).map(what -> Messages.boundToOther(kind, table.name(), what));
        } else if (verdict instanceof Verdict.MissingPredicate missing) {
            String why = hidden.isEmpty() ? missing.why() : hidden;
            fault = Optional.of(Messages.missingPredicate(kind, table, why));
        } else if (verdict instanceof Verdict.NotFromClaim other) {
            fault = Optional.of(Messages.notFromClaim(kind, table, other.why(), place));
        } else if (verdict instanceof Verdict.NotAdvanced behind) {
            Optional<String> other = bindings.other(behind.uses());
            String why = hidden.isEmpty() ? behind.why() : hidden;
            if (other.isPresent()) {
                fault = other.map(what -> Messages.boundToOther(kind, table.name(), what));
            } else if (bindings.storesClaim(behind.uses())) {
                fault = Optional.empty();
            } else {
                fault = Optional.of(Messages.notAdvanced(kind, table, why));
            }
        } else {
            throw new AssertionError("unknown verdict: " + verdict);
        }
        if (fault.isPresent() && isIndirect(write)) {
            String why = hidden.isEmpty() ? why(verdict) : hidden;
            return Optional.of(
                    Messages.trigger(kind, table, write.surroundings().firesOn(), why, dialect.sessionEpoch()));
        }
        return hidden.isEmpty() ? fault : fault.map(f -> f.advising(Messages.throughView(table, hit.as())));
    }

    private static String why(Verdict verdict) {
        if (verdict instanceof Verdict.MissingPredicate missing) {
            return missing.why();
        }
        if (verdict instanceof Verdict.NotFromClaim other) {
            return other.why();
        }
        return verdict instanceof Verdict.NotAdvanced behind ? behind.why() : "the epoch does not come from the claim";
    }

    private Judged claims(Step step, Write.ToTable write, String kind, DeclaredTable.Claims guard, Hit hit) {
        ClaimTable declared = guard.table();
        ClaimTable exposed = hit.as().equals(declared.name())
                ? declared
                : declared.renamed(hit.as(), hit.epochColumn().orElse(" "));
        Dialect dialect = step.unit().source().dialect();
        ClaimSetting setting = claimRules.setting(step, write, guards);
        ClaimTable table =
                declared.withLease(claimRules.leaseKind(write, declared, exposed, rules(step, write), setting));
        ClaimTable seen = exposed.withLease(table.leaseKind());
        ClaimVerdict verdict = ClaimProof.judge(write, seen, rules(step, write), setting);
        boolean claims = verdict instanceof ClaimVerdict.UnfencedClaim;
        if (verdict instanceof ClaimVerdict.Sound sound) {
            return judged(step, write, table.name(), kind, claimRules.check(write, table, sound));
        }
        Diagnostic fault;
        if (verdict instanceof ClaimVerdict.UnfencedClaim claim) {
            fault = ClaimMessages.claim(table, write, claim.why());
        } else if (verdict instanceof ClaimVerdict.UnfencedAcknowledgement acknowledgement) {
            fault = ClaimMessages.acknowledgement(table, write, acknowledgement.why());
        } else {
            throw new AssertionError("unknown verdict: " + verdict);
        }
        Supplier<Optional<VerifiedFix>> remedy = () -> VerifiedFix.of(
                write,
                step.statement().tokens(),
                Fixes.of(write, step.statement().tokens(), seen, claims, place, dialect),
                dialect,
                repaired ->
                        ClaimProof.judge(repaired, seen, rules(step, write), ClaimSetting.NONE.with(setting.locks()))
                                instanceof ClaimVerdict.Sound);
        Diagnostic corrected = corrected(step, write, seen, claims, fault, remedy);
        if (!claims) {
            corrected = ClaimMessages.orCancellation(table, write, corrected);
        }
        boolean reset = !(place instanceof SqlOrigin.Code)
                && setsOnly(write, hit.epochColumn().orElse(""));
        return new Judged(
                draft(step, write, List.of(table.name()), Optional.of(kind), Optional.of(corrected)),
                reset ? Optional.of(guard) : Optional.empty());
    }

    /** The fault with the statement as it should be, or with what to do where nobody has a claim to present. */
    private Diagnostic mended(
            Step step, Write write, TableName table, Diagnostic fault, Supplier<Optional<VerifiedFix>> remedy) {
        boolean inRoutine = write.surroundings().kind() == WriteScope.Kind.ROUTINE;
        Optional<String> withoutClaim = write.surroundings().kind() == WriteScope.Kind.SCRIPT
                ? place.withoutClaim(table, write, step.isBound())
                : Optional.empty();
        if (withoutClaim.isPresent()) {
            return fault.advising(withoutClaim.get());
        }
        String parameter = step.unit().source().dialect().parameter("epoch");
        return remedy.get()
                .map(fault::with)
                .orElseGet(() -> inRoutine ? Messages.asParameter(fault, parameter) : fault);
    }

    /** @param claims whether the write obtains work */
    private Diagnostic corrected(
            Step step,
            Write.ToTable write,
            ClaimTable table,
            boolean claims,
            Diagnostic fault,
            Supplier<Optional<VerifiedFix>> remedy) {
        if (ClaimMessages.discardsRows(write)) {
            return write.surroundings().kind() == WriteScope.Kind.SCRIPT
                    ? fault.alsoAdvising(place.withoutClaim(table.name(), write, step.isBound()))
                    : fault;
        }
        if (!claims && step.isBound() && ClaimMessages.isFromOutside(table, write)) {
            return fault;
        }
        if (!place.showsWhole()) {
            return added(fault, Additions.to(write, table, claims, place));
        }
        return claims ? remedy.get().map(fault::with).orElse(fault) : mended(step, write, table.name(), fault, remedy);
    }

    /** The fault of a statement that cannot be shown as it should be, with what to add to it. */
    private Diagnostic added(Diagnostic fault, Optional<String> additions) {
        return additions
                .or(() -> fault.remedy().map(advice -> advice.replace(Messages.TOKEN, place.placeholder())))
                .map(fault::advising)
                .orElse(fault);
    }

    /** TRUNCATE of another table that takes the tables with it which refer to it. */
    private List<Judged> truncateCascade(
            Step step, Write.ToTable write, TableName truncated, Schema now, Predicate<DeclaredTable> counts) {
        boolean cascades = write instanceof Write.NeverFenced never
                && never.kind().equals("TRUNCATE")
                && write.at().list().stream().anyMatch(t -> t.is("CASCADE"));
        if (!cascades) {
            return List.of();
        }
        for (Table table : now.referringTo(truncated)) {
            for (DeclaredTable guard : protection.declared(table, now)) {
                boolean listed = step.writes().stream()
                        .anyMatch(w -> w instanceof Write.ToTable other && names(other, guard.name()));
                if (guard instanceof DeclaredTable.Fenced fenced && counts.test(guard) && !listed) {
                    Diagnostic fault = Messages.truncateCascade(truncated, fenced.table());
                    return List.of(judged(
                            step,
                            write,
                            guard.name(),
                            "TRUNCATE",
                            mended(step, write, guard.name(), fault, Optional::empty)));
                }
            }
        }
        return List.of();
    }

    private static boolean names(Write.ToTable write, TableName table) {
        return write.target().name() instanceof Target.Name.Known known && table.matches(known.table());
    }

    private ProofRules rules(Step step, Write write) {
        ProofRules rules = write.surroundings().kind() == WriteScope.Kind.SCRIPT ? place.rules() : ProofRules.ROUTINE;
        return rules.withWritesTakingTurns(step.unit().source().dialect().writesTakeTurns())
                .withClaimTables(guards.claimed());
    }

    static boolean isIndirect(Write write) {
        return write.surroundings().kind() == WriteScope.Kind.TRIGGER
                || write.surroundings().kind() == WriteScope.Kind.RULE;
    }

    private static boolean setsOnly(Write.ToTable write, String epochColumn) {
        if (!(write instanceof Write.Update update) || update.assignments().isEmpty()) {
            return false;
        }
        for (Assignment assignment : update.assignments()) {
            if (!assignment.column().equals(epochColumn)) {
                return false;
            }
        }
        return true;
    }

    private boolean isProse(Write.ToTable write) {
        boolean mayBe = place instanceof SqlOrigin.Code code && !code.java().run();
        return mayBe && (isSentence(write) || !SqlStringClassifier.readsAsSql(write));
    }

    private static boolean isSentence(Write.ToTable write) {
        return write instanceof Write.Unreadable
                && SqlStringClassifier.isSentence(write.at().text().text());
    }

    private static Judged right(Step step, Write write, TableName table, String kind) {
        return judged(step, write, table, kind, Optional.empty());
    }

    private static Judged judged(Step step, Write write, TableName table, String kind, Optional<Diagnostic> fault) {
        return new Judged(draft(step, write, List.of(table), Optional.of(kind), fault), Optional.empty());
    }

    private static Judged judged(Step step, Write write, TableName table, String kind, Diagnostic fault) {
        return judged(step, write, List.of(table), Optional.of(kind), fault);
    }

    private static Judged judged(
            Step step, Write write, List<TableName> tables, Optional<String> kind, Diagnostic fault) {
        return new Judged(draft(step, write, tables, kind, Optional.of(fault)), Optional.empty());
    }

    private static PendingResult draft(
            Step step, Write write, List<TableName> tables, Optional<String> kind, Optional<Diagnostic> fault) {
        int start = ParsedScript.start(write.at());
        int words = write instanceof Write.ToTable toTable
                        && !toTable.target().written().isEmpty()
                ? ParsedScript.end(toTable.target().written())
                : ParsedScript.end(write.at().part(0, Math.min(1, write.at().size())));
        return new PendingResult(
                step, start, Math.max(start, words), step.statement().extentOf(write), tables, kind, fault);
    }
}
