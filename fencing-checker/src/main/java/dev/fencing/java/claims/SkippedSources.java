package dev.fencing.java.claims;

import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides what javac leaves to the plugin when it compiles only some files of a module, as in an IDE. The other files
 * are then out of view, like {@link ClaimsOutOfView}. But their class files show what they use, so a method that
 * nothing calls keeps its errors. So does a statement that is wrong whoever runs it.
 */
public final class SkippedSources {

    /** The class files of the sources that are not compiled. Types are given by their qualified names. */
    public interface Classes {
        boolean contains(String type);

        boolean mayUse(String type);

        /** Whether they may use a method or field of a type, also through a supertype or a subtype. */
        boolean mayUse(String type, String member);
    }

    private final TransactionModel model;
    private final Declarations tables;
    private final ClaimsOutOfView others;
    private final Classes skipped;
    private final Fixpoint<Member, Member> skippedCallees = new Fixpoint<>(this::skippedCallees);

    SkippedSources(TransactionModel model, Declarations tables, ClaimsOutOfView others, Classes skipped) {
        this.model = model;
        this.tables = tables;
        this.others = others;
        this.skipped = skipped;
    }

    /** Whether a body or a caller in a skipped file may show the code to be correct. */
    public boolean mayRefute(Finding finding, SourceFile file) {
        // A reaper or a cancel relies on the worker's statements, although neither calls the other.
        if (ClaimsOutOfView.needsPlugin(finding) || finding.faultKind() == FaultKind.OTHER_STATEMENT) {
            return true;
        } else if (finding.faultKind() == FaultKind.UNCLEAR_INJECTION) {
            // A skipped file may declare the bean that Spring prefers.
            return true;
        }
        Span at = new Span(finding.start(), finding.start());
        return model.graph().positions(file).around(at).anyMatch(member -> mayRefute(finding, member));
    }

    private boolean mayRefute(Finding finding, Member member) {
        Optional<FencedTable> table = finding.table().map(Names::table).flatMap(tables::fenced);
        boolean needsPredicate = table.filter(FencedTable::hasEpochColumn).isPresent();
        return switch (finding.rule()) {
            case UnfencedWrite, UnverifiableWrite, IndirectWrite, UnfencedInsert, UnknownEntryPoint ->
                !needsPredicate && mayBeFenced(finding, member);
            case UnfencedAcknowledgement ->
                others.mayWriteHeldRow(finding, member) && !isMeantToCheck(member) && mayBeFenced(finding, member);
            case UnfencedClaim -> mayBePartOfClaim(finding, member);
            case EpochNotFromClaim -> mayComeFromSkipped(finding, member) || mayBeOfClaim(finding, member);
            case FencedResultIgnored ->
                table.isEmpty()
                        && calleesAt(finding, member)
                                .noneMatch(each -> model.callee(each).isFencedWrite())
                        && others.mayEndJob(finding, member)
                        && touchesSkipped(member);
            // These only say that something was not found. With -Werror, they would stop the compilation too.
            case UnverifiableEpoch, UnverifiableSql, UnusedAllowance -> touchesSkipped(member);
            default -> false;
        };
    }

    private boolean mayBeOfClaim(Finding finding, Member member) {
        // No other code turns a constant into the epoch of a claim.
        if (finding.faultKind() == FaultKind.OTHER_EPOCH && !others.mayReadEpochOfEntity(finding, member)) {
            return false;
        }
        return model.module().hasClaims() && touchesSkipped(member);
    }

    /** Whether a rejected epoch is the result of skipped code that has a claim, and so may return its epoch. */
    private boolean mayComeFromSkipped(Finding finding, Member member) {
        TypedBody body = model.graph().body(member);
        List<Member> sources = model.expressionAt(member.in().file(), new Span(finding.start(), finding.end())).stream()
                .flatMap(value -> body.syntax().sources().ends(value.at()).stream())
                .flatMap(end -> end instanceof Expression.Call call ? body.reached(call).stream() : Stream.empty())
                .toList();
        return model.links().below(sources).stream()
                .filter(each -> skipped.contains(each.className()))
                .anyMatch(each -> model.claims(each)
                        || (each.hasBody()
                                && (others.takesClaim(each)
                                        || model.graph().body(each).callsRuntime())));
    }

    /** A method that is given the epoch, or that answers for a claim, is the check on which its callers rely. */
    private boolean isMeantToCheck(Member member) {
        boolean answers = others.takesClaim(member) && !member.method().isVoid();
        return (answers || !model.callee(member).epochs().isEmpty())
                && !callsSkippedCode(member)
                && !model.has(member, Effect.UNSEEN);
    }

    private boolean mayBePartOfClaim(Finding finding, Member member) {
        if (finding.faultKind() == FaultKind.UNMARKED_CLAIM) {
            // A repository's query needs no annotation if its callers have it.
            return !member.hasBody() && hasSkippedCaller(member);
        }
        if (finding.table().isEmpty()) {
            // No claim was found in a claim method.
            return !skippedCallees.get(member).isEmpty();
        }
        if (others.isOfSql(finding, member)) {
            return others.mayFollowLock(finding, member) && touchesSkipped(member);
        }
        // An entity is claimed in Java, so its lock or its change may be in a helper or in a caller.
        return callsSkippedCode(member) || (!model.claims(member) && touchesSkipped(member));
    }

    /** Whether each way to a write begins in a skipped file, or may get its fence from one. */
    private boolean mayBeFenced(Finding finding, Member member) {
        // A claim check fences only its own transaction.
        boolean mayShareTransaction = !tables.claims().isEmpty()
                && (model.mayBegin(member) || model.mayBeInTransaction(member) || isAtSkippedCall(finding, member));
        boolean isInCallback = isInCallback(finding, member);
        List<Member> starts = others.startsOf(member);
        return !starts.isEmpty()
                && starts.stream()
                        .allMatch(start -> hasSkippedCaller(start)
                                || skippedCallees.get(start).stream()
                                        .anyMatch(callee -> (isInCallback && others.takesCallback(callee))
                                                || (mayShareTransaction && mayCheck(callee))));
    }

    /** Whether a write, or a call on the way to it, is in a callback that is given to the application's own code. */
    private boolean isInCallback(Finding finding, Member member) {
        Stream<Mention> calls = model.links().above(Stream.of(member)).stream()
                .flatMap(each -> model.links().to(each).stream())
                .map(link -> new Mention(link.caller(), link.call()));
        return isInCallback(member, new Span(finding.start(), finding.start()))
                || calls.anyMatch(each -> isInCallback(each.member(), each.at().span()));
    }

    private boolean isInCallback(Member member, Span code) {
        return model.links().from(member).stream()
                .anyMatch(link -> link.call().span().contains(code)
                        && link.call().arguments().stream().anyMatch(Trees::isFunction));
    }

    /** A claim check needs the job, in an argument or in a field. */
    private boolean mayCheck(Member callee) {
        return !callee.method().parameters().isEmpty()
                || !model.sql().declared().isRepository(callee.className());
    }

    private boolean isAtSkippedCall(Finding finding, Member member) {
        return calleesAt(finding, member).anyMatch(each -> each.hasBody() && skipped.contains(each.className()));
    }

    private Stream<Member> calleesAt(Finding finding, Member member) {
        Span at = new Span(finding.start(), finding.start());
        return model.links().from(member).stream()
                .filter(link -> link.call().span().contains(at))
                .map(link -> link.callee());
    }

    /** The class file of a repository shows its queries and locks. */
    private boolean callsSkippedCode(Member member) {
        return skippedCallees.get(member).stream()
                .anyMatch(each -> each.hasBody() || !model.sql().declared().isRepository(each.className()));
    }

    private boolean touchesSkipped(Member member) {
        return model.links().above(Stream.of(member)).stream()
                .anyMatch(each ->
                        hasSkippedCaller(each) || !skippedCallees.get(each).isEmpty());
    }

    private boolean hasSkippedCaller(Member member) {
        EntryPoints entries = EntryPoints.of(model.graph());
        if (member.isCompiled()) {
            return skipped.contains(member.className());
        } else if (member.method().isPrivate()) {
            return false;
        } else if (member.isConstructor()) {
            return skipped.mayUse(member.className());
        } else if (member.hasBody() && entries.isCalledByFramework(member)) {
            // A skipped file may publish a listener's event, or run a callback. A schedule runs whatever it does.
            return entries.isUncalled(member) || (entries.isCallback(member) && skipped.mayUse(member.className()));
        }
        return skipped.mayUse(member.className(), member.method().name());
    }

    /** Returns the methods of skipped files that a method calls, itself or through the compiled files. */
    private Set<Member> skippedCallees(Member member) {
        Set<Member> found = new HashSet<>();
        for (Member callee : model.callees(member).toList()) {
            if (!callee.isCompiled()) {
                found.addAll(skippedCallees.get(callee));
            } else if (!callee.isConstructor() && skipped.contains(callee.className())) {
                found.add(callee);
            }
        }
        return found;
    }
}
