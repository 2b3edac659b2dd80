package dev.fencing.java.claims;

import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides, for all rules of claim tables, what javac leaves to the plugin in a build with several modules. A finding
 * stands if it needs no other code, or if one way to it is wholly in view.
 *
 * <pre>{@code
 * store.complete(job);   // compiled in another module, and may be the claim check
 * invoices.insert(job);
 * }</pre>
 *
 * <p>Leaving a finding to the plugin does not accept the code, because the plugin reads all modules and decides it
 * again.
 */
public final class ClaimsOutOfView {

    private final TransactionModel model;
    private final Declarations tables;
    private final Fixpoint<Member, Boolean> leavesView = new Fixpoint<>(this::leavesView);

    ClaimsOutOfView(TransactionModel model, Declarations tables) {
        this.model = model;
        this.tables = tables;
    }

    /** Whether a body, a mapper file or a caller that javac cannot read may show the code to be correct. */
    public boolean mayRefute(Finding finding, SourceFile file) {
        if (!usesOwnClaims()) {
            return false;
        } else if (needsPlugin(finding)) {
            return true;
        }
        Span at = new Span(finding.start(), finding.start());
        return model.graph().positions(file).around(at).anyMatch(member -> mayRefute(finding, member));
    }

    /**
     * Whether each worker that reaches a finding calls code that javac cannot read, such as a mapper file's statement.
     */
    public boolean reliesOnUnseenCode(Finding finding, SourceFile file) {
        if (tables.claims().isEmpty()) {
            return false;
        }
        List<Member> starts = model.graph()
                .positions(file)
                .around(new Span(finding.start(), finding.start()))
                .flatMap(member -> startsOf(member).stream())
                .toList();
        return !starts.isEmpty()
                && starts.stream().noneMatch(start -> leavesView.get(start).isEmpty());
    }

    /** Returns the calls of workers into such code, which may write without javac seeing it. */
    public Stream<Span> unseenWrites(SourceFile file) {
        if (tables.claims().isEmpty()) {
            return Stream.empty();
        }
        return model.graph().members(file).stream()
                .map(model.graph()::body)
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call ->
                                model.targets(body, call).stream().anyMatch(each -> mayWriteFor(body.member(), each))))
                .map(Expression::span);
    }

    /** Returns the same decision for the files that an incremental compilation skips. */
    public SkippedSources skipping(SkippedSources.Classes skipped) {
        return new SkippedSources(model, tables, this, skipped);
    }

    static boolean needsPlugin(Finding finding) {
        return finding.faultKind() == FaultKind.UNSEEN_WORKER
                || finding.evidence()
                        .indirection()
                        .filter(Indirection.UnseenUse.class::isInstance)
                        .isPresent();
    }

    private boolean mayWriteFor(Member caller, Member callee) {
        if (!isUnseen(callee)) {
            return false;
        }
        return takesClaim(callee)
                || model.claims(callee)
                || (isUnseenService(callee)
                        ? takesClaim(caller)
                        : callee.method().isVoid() && isOfUnseenJob(callee));
    }

    /** An adapter may know only its own table. Without the runtime, a claim check is all that can fence it. */
    private boolean usesOwnClaims() {
        return !tables.claims().isEmpty()
                || (tables.fenced().stream().anyMatch(table -> !table.hasEpochColumn())
                        && !model.module().classPath().exists(FencingRuntime.TRANSACTION));
    }

    private boolean mayRefute(Finding finding, Member member) {
        Optional<TableName> table = finding.table().map(Names::table);
        return switch (finding.rule()) {
            case UnfencedWrite, UnverifiableWrite, UnknownEntryPoint ->
                table.flatMap(tables::fenced)
                                .filter(each -> !each.hasEpochColumn())
                                .isPresent()
                        && isOpen(member);
            case UnfencedAcknowledgement -> mayWriteHeldRow(finding, member) && isOpen(member);
            case UnfencedClaim ->
                !isOfSql(finding, member)
                        ? model.callees(member).anyMatch(each -> isUnseenService(each) || isOfUnseenJob(each))
                        : mayFollowLock(finding, member) && isOpen(member);
            case UnfencedInsert, UnverifiableEpoch, UnlockedRead ->
                !tables.claims().isEmpty() && isOpen(member);
            // Only its body shows that a claim returns the entity with the new epoch.
            case EpochNotFromClaim ->
                finding.faultKind() == FaultKind.OTHER_EPOCH
                        && mayReadEpochOfEntity(finding, member)
                        && model.links().above(Stream.of(member)).stream()
                                .flatMap(model::callees)
                                .anyMatch(each -> isUnseen(each) && model.claims(each));
            // The result of the last acknowledgement needs a test only if something follows it in a caller.
            case FencedResultIgnored ->
                table.flatMap(tables::fenced).isEmpty() && mayEndJob(finding, member) && isOpen(member);
            default -> false;
        };
    }

    /** Whether a rejected epoch is an attribute of an entity, or a variable that may hold one. */
    boolean mayReadEpochOfEntity(Finding finding, Member member) {
        List<Expression> all = model.graph().body(member).syntax().expressions();
        Span at = new Span(finding.start(), finding.end());
        List<Expression> rejected = all.stream()
                .filter(each -> each.span().equals(at) && !(each instanceof Expression.Name))
                .toList();
        return (rejected.isEmpty() ? all : rejected).stream().anyMatch(this::readsAttribute);
    }

    private boolean readsAttribute(Expression value) {
        Optional<String> owner = Optional.empty();
        if (value instanceof Expression.Select field) {
            owner = field.facts().owner();
        } else if (value instanceof Expression.Call getter) {
            owner = getter.facts().owner();
        }
        // The attribute may be one of a mapped superclass.
        return owner.flatMap(model.module()::mappedType).isPresent();
    }

    /** Only an entity, or a row that is selected by its key, can be the one that a check holds. */
    boolean mayWriteHeldRow(Finding finding, Member member) {
        return finding.evidence().order().isEmpty() && (!isOfSql(finding, member) || writesByKey(member));
    }

    boolean mayEndJob(Finding finding, Member member) {
        TypedBody body = model.graph().body(member);
        boolean mayCheck = !tables.claims().isEmpty()
                && (model.has(member, Effect.CHECKS) || !leavesView.get(member).isEmpty());
        return mayCheck
                && body.syntax().calls().stream()
                        .noneMatch(call -> call.span().start() >= finding.end() && model.reachesDatabase(body, call));
    }

    boolean isOfSql(Finding finding, Member member) {
        return finding.identity().statement().isPresent()
                && (member.field().isPresent()
                        || model.statementsIn(member).stream()
                                .anyMatch(role -> role.rowWrite().isPresent()));
    }

    /** A method of the job's entity may test or change the locked row. */
    private boolean isOfUnseenJob(Member member) {
        return isUnseen(member) && model.sql().jobTableOf(member.className()).isPresent();
    }

    private boolean writesByKey(Member member) {
        return model.statementsIn(member).stream()
                .flatMap(role -> role.rowWrite().stream())
                .anyMatch(write -> !write.key().isEmpty());
    }

    /** A caller's lock can show that the row is free, but no caller mends a claim that leaves the epoch alone. */
    boolean mayFollowLock(Finding finding, Member member) {
        String sql = letters(finding.identity().statement().orElseThrow().text());
        return finding.evidence().order().isEmpty()
                && !member.method().parameters().isEmpty()
                && model.links().above(Stream.of(member)).stream().anyMatch(model::claims)
                && tables.claims().stream().anyMatch(table -> sql.contains(letters(table.epochColumn())));
    }

    /** JPQL spells a column without its underscores. */
    private static String letters(String text) {
        return text.replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Whether each way to a member may begin in another module, or may get its check or its transaction from one. */
    private boolean isOpen(Member member) {
        EntryPoints entries = EntryPoints.of(model.graph());
        List<Member> starts = startsOf(member);
        return !starts.isEmpty() && starts.stream().allMatch(each -> isOpenStart(each, entries));
    }

    List<Member> startsOf(Member member) {
        EntryPoints entries = EntryPoints.of(model.graph());
        return model.links().above(Stream.of(member)).stream()
                .filter(each ->
                        model.links().to(each).isEmpty() || (each.hasBody() && entries.isCalledByFramework(each)))
                .toList();
    }

    private boolean isOpenStart(Member start, EntryPoints entries) {
        if (start.isCompiled()
                || (!tables.claims().isEmpty() && !leavesView.get(start).isEmpty())) {
            return true;
        }
        // Its callers may be in a module that depends on this one.
        return !start.method().isPrivate() && (!start.hasBody() || entries.isUncalled(start));
    }

    /** Is not empty if a method, or one that it calls, relies on code that is out of view. */
    private Set<Boolean> leavesView(Member member) {
        boolean relies = !member.isCompiled()
                && model.callees(member)
                        .anyMatch(callee -> isUnseen(callee)
                                ? mayProveFor(member, callee)
                                : !leavesView.get(callee).isEmpty());
        return relies ? Set.of(true) : Set.of();
    }

    /** Whether a callee that is out of view may supply a check, a transaction or a lock. */
    private boolean mayProveFor(Member caller, Member callee) {
        return takesClaim(callee) || takesCallback(callee) || isOfUnseenJob(callee) || locksForCaller(caller, callee);
    }

    /** A claim, a locked row and a check with a bare epoch last only in a transaction of the caller. */
    private boolean locksForCaller(Member caller, Member callee) {
        return isUnseenService(callee)
                && (model.mayBegin(caller) || model.mayBeInTransaction(caller) || model.mayBegin(callee));
    }

    /** The accessors of a record or an entity send no statement. */
    private boolean isUnseenService(Member member) {
        return isUnseen(member)
                && !member.in().isRecord()
                && !model.isEntity(member.className())
                && !model.types().holdsClaims(StaticType.of(member.className()));
    }

    private boolean isUnseen(Member member) {
        if (member.isConstructor() || !model.graph().isApplication(member.className())) {
            return false;
        } else if (member.hasBody()) {
            return member.isCompiled();
        }
        boolean hasKnownStatement = !member.isCompiled()
                && (!model.sql().declared().of(member).isEmpty()
                        || model.sql().declared().isRepository(member.className()));
        // An abstract method is in view if the sources implement it.
        return !hasKnownStatement
                && model.graph()
                        .subtypes(member.className())
                        .noneMatch(type -> model.module().type(type).isPresent());
    }

    boolean takesClaim(Member member) {
        Callee callee = model.callee(member);
        return !callee.epochs().isEmpty()
                || callee.parameterTypes().stream().map(StaticType::of).anyMatch(model.types()::holdsClaims)
                || member.method().parameters().stream()
                        .anyMatch(each -> model.types()
                                .holdsClaims(model.graph().body(member).typeOf(each)));
    }

    boolean takesCallback(Member member) {
        return model.links().to(member).stream()
                .anyMatch(link -> link.call().arguments().stream().anyMatch(Trees::isFunction));
    }
}
