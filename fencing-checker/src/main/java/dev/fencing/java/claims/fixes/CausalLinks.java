package dev.fencing.java.claims.fixes;

import dev.fencing.finding.Causality;
import dev.fencing.finding.Finding;
import dev.fencing.finding.FixKind;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.Declarations;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Gives each finding of a program with claim tables its {@link Causality}, from the methods around it. */
public record CausalLinks(WorkerFacts facts, Declarations declarations) {

    /**
     * Returns what a write needs if the claim check in a method is at fault. Its statement may be in a mapper that it
     * calls.
     */
    public static Causality onCheckIn(Member method, CallGraph graph) {
        return Causality.NONE.needing(about(
                Causality.Kind.CHECK,
                Stream.concat(
                        Stream.of(method),
                        Links.of(graph).from(method).stream()
                                .map(Links.Link::callee)
                                .filter(each -> !each.hasBody()))));
    }

    public Causality of(Finding finding, Member member) {
        Causality own = Causality.of(finding);
        Causality all = switch (finding.rule()) {
            case UnfencedClaim, UnfencedAcknowledgement -> ofJobWrite(finding, member, own);
            case UnfencedWrite -> ofWrite(finding, member, own);
            case EpochNotFromClaim -> ofEpoch(finding, member, own);
            case FencedResultIgnored -> own.breaking(about(Causality.Kind.TEST, Stream.of(member)));
            default -> own;
        };
        return all.equals(Causality.NONE) ? all : all.breaking(Stream.of(Causality.Kind.PROOFS.of(finding.path())));
    }

    public static Stream<Causality.Prerequisite> about(Causality.Kind kind, Stream<Member> methods) {
        return methods.map(each -> kind.of(each.className() + "."
                + each.method().name() + ":" + each.method().span().start()));
    }

    private Causality ofJobWrite(Finding finding, Member member, Causality own) {
        if (finding.fixKind() == FixKind.MARK_CLAIM) {
            return own.breaking(about(Causality.Kind.CLAIM, Stream.of(member)));
        } else if (facts.isOfOperator(member)
                || finding.fixKind().isElsewhere()
                || Set.of(FixKind.DECLARE_WRITER, FixKind.SELECT_JOBS).contains(finding.fixKind())) {
            return own;
        }
        Causality ofWorker = own.breaking(finding.table().map(Causality.Kind.WORKER::of).stream());
        // A statement that only misses a cancel still counts as a claim check.
        if (facts.transactions().claims(member) || finding.evidence().order().isPresent()) {
            return ofWorker;
        }
        return ofWorker.breaking(about(Causality.Kind.CHECK, Stream.of(member)))
                .needing(about(
                        Causality.Kind.EPOCH,
                        Stream.of(member)
                                .filter(each -> !facts.epochs().in(each).isEmpty())));
    }

    private Causality ofEpoch(Finding finding, Member member, Causality own) {
        TransactionModel model = facts.transactions();
        Span at = new Span(finding.start(), finding.end());
        List<Member> receivers = finding.table().isPresent()
                ? List.of(member)
                : model.links().from(member).stream()
                        .filter(link -> link.call().arguments().stream()
                                .anyMatch(each -> each.span().contains(at)))
                        .map(Links.Link::callee)
                        // Other workers pass their own epochs to a shared method, so their errors do not follow from
                        // this one.
                        .map(callee -> model.links().to(callee).stream()
                                        .allMatch(link -> link.caller().equals(member))
                                ? callee
                                : member)
                        .toList();
        return own.breaking(about(Causality.Kind.EPOCH, receivers.stream()))
                .needing(about(Causality.Kind.CLAIM, facts.inTransactionOf(member).stream()));
    }

    private Causality ofWrite(Finding finding, Member member, Causality own) {
        if (finding.table()
                .flatMap(name -> declarations.fenced(Names.table(name)))
                .filter(table -> !table.hasEpochColumn())
                .isEmpty()) {
            return own;
        }
        List<Member> way = Stream.concat(
                        Stream.of(member),
                        finding.evidence().paths().stream()
                                .flatMap(paths -> paths.writes().stream().limit(1))
                                .flatMap(write -> write.calls().stream().skip(1))
                                .flatMap(call ->
                                        facts.graph().declared(call.type(), Names.simple(call.member())).stream()))
                .toList();
        Optional<Member> inTransaction = way.stream()
                .filter(facts::begins)
                .findFirst()
                .or(() -> Optional.of(member).filter(facts::mayBeInTransaction));
        // A transaction around the claim has all statements of the worker, even those unrelated to this write.
        if (finding.fixKind() == FixKind.ADD_CHECK
                && inTransaction.filter(facts::beginsAroundClaim).isPresent()) {
            return own;
        }
        // Outside a transaction, a comparison alone would not help. But if there is one, the transaction is what is
        // missing.
        List<Member> around = inTransaction
                .map(each -> List.copyOf(facts.around(each)))
                .orElseGet(() -> way.stream()
                        .filter(each -> !facts.epochs().in(each).isEmpty())
                        .toList());
        boolean compares =
                around.stream().anyMatch(each -> !facts.epochs().in(each).isEmpty());
        // If the finding names the check that is at fault, no other statement is its cause.
        Stream<Member> checking = own.needs().isEmpty() ? around.stream() : Stream.empty();
        Stream<Member> passing = compares ? Stream.concat(way.stream(), around.stream()) : Stream.empty();
        Stream<Causality.Prerequisite> checks =
                Stream.concat(about(Causality.Kind.CHECK, checking), about(Causality.Kind.EPOCH, passing));
        if (inTransaction.isEmpty()) {
            // The fix for a job's entity asks for the transaction too.
            Causality ofEntity = own.needing(about(
                    Causality.Kind.CHANGES,
                    way.stream().filter(each -> facts.comparing(each).isPresent())));
            boolean isAboutCheck = finding.fixKind() != FixKind.OTHER && finding.fixKind() != FixKind.MEND_BOUNDARY;
            return isAboutCheck ? ofEntity.needing(checks) : ofEntity;
        }
        return switch (finding.fixKind()) {
            case ADD_CHECK, MEND_CHECK, TAKE_EPOCH -> own.needing(checks);
            case OBEY_CHECK ->
                own.needing(about(Causality.Kind.TEST, around.stream()))
                        .needing(checks)
                        .needing(declarations.claims().stream()
                                .map(table ->
                                        Causality.Kind.STATUSES.of(table.name().toString())));
            // A remote worker without a claim check looks like any other request.
            default ->
                facts.isOfOperator(member)
                                && inTransaction.filter(facts::hasEpoch).isPresent()
                        ? own.needing(checks)
                        : own;
        };
    }
}
