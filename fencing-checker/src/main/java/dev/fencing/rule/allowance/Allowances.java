package dev.fencing.rule.allowance;

import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteSite;
import dev.fencing.rule.context.DeclaredTables;
import dev.fencing.rule.context.ParsedScript;
import dev.fencing.rule.result.Diagnostic;
import dev.fencing.rule.result.Digests;
import dev.fencing.rule.result.PendingResult;
import dev.fencing.rule.result.PendingResults;
import dev.fencing.sql.StatementDigest;
import dev.fencing.table.TableName;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lets through what comments allow, and reports the comments that allow nothing or cannot be valid.
 *
 * <p>An allowance covers the next statement and no other, and of it only what concerns the tables that it names; in the
 * body of a routine, the next statement of the body. One that is invalid is reported in the place of what it would have
 * covered.
 */
public final class Allowances {

    /** A write that may concern more tables than these is shown once, for any table. */
    private static final int MOST_TABLES = 3;

    private final ParsedScript unit;
    private final DeclaredTables guards;
    private final LocalDate today;
    private final AllowancePlaces places;
    private final Digests digests;

    public Allowances(ParsedScript unit, DeclaredTables guards, LocalDate today) {
        this.unit = unit;
        this.guards = guards;
        this.today = today;
        this.digests = new Digests(unit.source().dialect());
        this.places = new AllowancePlaces(unit);
    }

    /** What remains of the drafts of the unit, which stand in order: findings, and the map of all writes. */
    public CheckResult applyTo(List<PendingResult> drafts) {
        return result(drafts, AllowanceComment.in(unit.text().chars()));
    }

    private CheckResult result(List<PendingResult> drafts, List<AllowanceComment> comments) {
        List<Finding> findings = new ArrayList<>();
        List<PendingResult> byStep = comments.isEmpty()
                ? List.of()
                : drafts.stream()
                        .sorted(Comparator.comparingInt(PendingResult::statement))
                        .toList();
        Map<PendingResult, String> allowed = new HashMap<>();
        Set<PendingResult> silenced = new HashSet<>();
        Set<Integer> read = new HashSet<>();
        for (AllowanceComment comment : comments) {
            // What stands at the top of a file may have been put in front of the text twice.
            boolean first = read.add(unit.text().sourceOffset(comment.start()));
            Optional<AllowancePlaces.Place> place = places.of(comment);
            if (first && place.isPresent()) {
                List<PendingResult> near = place.get()
                        .step()
                        .map(s -> byStep.subList(
                                AllowancePlaces.firstAt(byStep, PendingResult::statement, s),
                                AllowancePlaces.firstAt(byStep, PendingResult::statement, s + 1)))
                        .orElse(drafts);
                judge(comment, place.get(), between(near, place.get()), allowed, silenced, findings);
            }
        }
        List<WriteSite> sites = new ArrayList<>();
        IdentityHashMap<Diagnostic, Integer> summaries = new IdentityHashMap<>();
        for (PendingResult draft : drafts) {
            boolean wrong = draft.isWrong() && !allowed.containsKey(draft);
            if (wrong && !silenced.contains(draft)) {
                Diagnostic fault = draft.fault().orElseThrow();
                Integer summary =
                        PendingResults.isSummary(fault) ? summaries.putIfAbsent(fault, findings.size()) : null;
                if (summary == null) {
                    findings.add(finding(draft));
                } else {
                    findings.set(summary, findings.get(summary).alsoCovering(finding(draft)));
                }
            }
            sites.addAll(sites(draft, wrong, allowed.getOrDefault(draft, "")));
        }
        return new CheckResult(findings, sites);
    }

    /** What is to be said of the drafts where comments allow nothing. */
    public CheckResult none(List<PendingResult> drafts) {
        return result(drafts, List.of());
    }

    /** Those of the drafts that begin in the place; the drafts stand in order. */
    private static List<PendingResult> between(List<PendingResult> drafts, AllowancePlaces.Place place) {
        return drafts.subList(
                AllowancePlaces.firstAt(drafts, PendingResult::start, place.from()),
                AllowancePlaces.firstAt(drafts, PendingResult::start, place.to()));
    }

    private void judge(
            AllowanceComment comment,
            AllowancePlaces.Place place,
            List<PendingResult> drafts,
            Map<PendingResult, String> allowed,
            Set<PendingResult> silenced,
            List<Finding> findings) {
        Allowance allowance = comment.allowance();
        Optional<String> fault = comment.fault()
                .or(() -> allowance.fault(today, t -> !guards.named(t).isEmpty()))
                .or(place::fault);
        // Nobody can say which table a misspelt allowance means: it answers for all of the statement.
        boolean anyTable = fault.isPresent()
                && (comment.fault().isPresent()
                        || allowance.tables().stream()
                                .allMatch(t -> guards.named(t).isEmpty()));
        List<PendingResult> covered = new ArrayList<>();
        for (PendingResult draft : drafts) {
            if (draft.isWrong() && !allowed.containsKey(draft) && (anyTable || allowance.covers(draft.tables()))) {
                covered.add(draft);
            }
        }
        if (fault.isPresent()) {
            if (place.fault().isPresent()
                    && covered.isEmpty()
                    && comment.fault().isEmpty()
                    && place.last()) {
                findings.add(unused(comment));
                return;
            }
            silenced.addAll(covered);
            findings.add(finding(
                    comment,
                    Rule.InvalidAllowance,
                    fault.get() + ", so it has no effect.",
                    "Write it directly before the statement: " + AllowanceComment.FORM));
        } else if (covered.isEmpty()) {
            findings.add(unused(comment));
        } else {
            covered.forEach(draft -> allowed.put(draft, allowance.reason()));
        }
    }

    /** The write's place on the map: under each table that it may write, unless those are too many to tell. */
    private List<WriteSite> sites(PendingResult draft, boolean wrong, String reason) {
        if (draft.kind().isEmpty()) {
            return List.of();
        }
        WriteSite.Status status = wrong
                ? WriteSite.Status.VIOLATING
                : draft.isWrong() ? WriteSite.Status.ALLOWED : WriteSite.Status.FENCED;
        String note = wrong ? draft.fault().map(f -> f.rule().id()).orElse("") : reason;
        List<String> tables = draft.tables().size() > MOST_TABLES
                ? List.of("*")
                : draft.tables().stream().map(TableName::toString).toList();
        return tables.stream()
                .map(table ->
                        new WriteSite(table, draft.kind().get(), unit.source().path(), draft.start(), status, note))
                .toList();
    }

    private Finding unused(AllowanceComment comment) {
        return finding(
                comment,
                Rule.UnusedAllowance,
                "This allowance suppresses no finding and could hide a future violation.",
                "Delete the comment.");
    }

    private Finding finding(AllowanceComment comment, Rule rule, String message, String remedy) {
        int start = unit.text().sourceOffset(comment.start());
        int end = Math.max(start, unit.text().sourceOffset(Math.max(comment.end() - 1, comment.start())) + 1);
        Optional<String> table =
                comment.allowance().tables().stream().findFirst().map(TableName::toString);
        return new Finding(rule, unit.source().path(), start, end, table, message, Optional.of(remedy));
    }

    private Finding finding(PendingResult draft) {
        Diagnostic fault = draft.fault().orElseThrow();
        return new Finding(
                fault.rule(),
                unit.source().path(),
                draft.start(),
                draft.end(),
                draft.table().map(TableName::toString),
                fault.message(),
                fault.remedy(),
                fault.edits(),
                draft.extents().stream().map(digests::of).reduce(StatementDigest::and));
    }
}
