package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.Causality;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.List;
import java.util.Optional;

/**
 * Completes the fix of a finding with what only the Java code shows: who runs the statement, and where an annotation is
 * missing.
 */
public final class EpochAdvice {

    /** The part of the advice for an application that has a claim table or a {@code @ClaimStatement} method. */
    public interface OfClaims {

        /** Fits the fix of a finding to the claim and the transactions of its worker. */
        Finding fitted(Finding finding, Member member);

        /** Links the fitted form of a finding to the errors from which it follows. */
        Finding linked(Finding finding, Finding fitted, Member member);

        /** Whether a member itself runs a statement that claims a job, whether or not it is marked. */
        boolean runsClaim(Member member);
    }

    private final CallGraph graph;
    private final Declarations declarations;
    private final ComparedEpochs epochs;
    private final OfClaims claims;
    private final RequestAdvice requests;
    private final PredicateAdvice predicates;
    private final ClaimlessAdvice claimless;

    public EpochAdvice(CallGraph graph, Declarations declarations, ComparedEpochs epochs, OfClaims claims) {
        this.graph = graph;
        this.declarations = declarations;
        this.epochs = epochs;
        this.claims = claims;
        this.requests = new RequestAdvice(graph, declarations);
        this.predicates = new PredicateAdvice(graph, declarations);
        this.claimless = new ClaimlessAdvice(graph, declarations, epochs, claims::runsClaim);
    }

    public CheckResult apply(SourceFile file, CheckResult result) {
        return ResultFilters.map(
                result,
                finding -> graph.positions(file)
                        .innermost(new Span(finding.start(), finding.start()))
                        .map(member -> requests.apply(finding, member)
                                .or(() -> claimless.apply(finding, member))
                                .orElseGet(() -> apply(finding, member)))
                        .orElse(finding));
    }

    /** Completes a finding about the statement that a mapper file has under an id. */
    public Finding apply(Finding finding, String statement) {
        List<Member> methods = graph.declared(Names.parent(statement), Names.simple(statement));
        if (methods.size() != 1) {
            return finding;
        }
        Member member = methods.get(0);
        return requests.apply(finding, member).orElseGet(() -> apply(finding, member));
    }

    /** Returns the words that ask for a {@code @FencedWrite}. */
    public static String annotate(Member method, FencedTable table) {
        return "Annotate " + method.sourceName() + " with @FencedWrite(\"" + table.name() + "\")";
    }

    /** Returns a finding whose fix asks for the missing {@code @FencingEpoch}, followed by some further words. */
    public static Finding askingForMarks(Finding finding, Fix marks, String further) {
        String text = "If that is the claim's epoch, " + marks.text() + further;
        return finding.advising(marks.withUsual(text)).fixedBy(FixKind.MARK_EPOCH);
    }

    private Finding apply(Finding finding, Member member) {
        // The fix for a job's entity is already fitted to its method.
        Finding fitted = finding.rule() != Rule.UnfencedWrite
                        && !finding.evidence().causality().equals(Causality.NONE)
                ? finding
                : predicates.apply(fitted(finding, member), member);
        return declarations.claims().isEmpty() ? fitted : claims.linked(finding, fitted, member);
    }

    private Finding fitted(Finding finding, Member member) {
        Optional<FencedTable> table = finding.table()
                .flatMap(name -> declarations.fenced(Names.table(name)))
                .filter(FencedTable::hasEpochColumn);
        boolean needsClaimsEpoch = finding.rule() == Rule.EpochNotFromClaim && finding.fixKind() == FixKind.TAKE_EPOCH;
        if (table.isPresent() && !needsClaimsEpoch) {
            return withFencedWrite(finding, member, table.get());
        } else if (!declarations.claims().isEmpty() || graph.module().hasClaims()) {
            return claims.fitted(finding, member);
        } else if (needsClaimsEpoch) {
            return epochs.marks(epochs.at(finding, member))
                    .map(marks -> askingForMarks(finding, marks, ""))
                    .orElse(finding);
        }
        return finding;
    }

    /** A method that already binds an epoch needs no other method to move its statement into. */
    private Finding withFencedWrite(Finding finding, Member member, FencedTable table) {
        if (finding.rule() != Rule.UnfencedWrite
                || finding.fixKind() != FixKind.TAKE_EPOCH
                || table.repository().isPresent()
                || epochs.in(member).isEmpty()) {
            return finding;
        }
        return finding.advising(annotate(member, table)
                + epochs.marks(epochs.in(member))
                        .map(marks -> ", and " + marks.text())
                        .orElse("."));
    }
}
