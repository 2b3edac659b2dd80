package dev.fencing.java.claims.transactions.model;

import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.results.FollowingCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ExternalEffects;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.JavaTime;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FieldStores;
import dev.fencing.java.program.calls.SharedObjects;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells an epoch of unknown origin, which the user may assume to be the claim's, from one that is known not to be.
 *
 * <pre>{@code
 * finish(id, Long.parseLong(header));   // unknown
 * finish(id, jobs.find(id).epoch());    // read again, so it may be the successor's
 * }</pre>
 *
 * <p>It follows the value back through all callers, fields and containers. One way that ends at a query, a constant or
 * a clock refutes the assumption. The exception is a value that was given to a claim and then raised by 1, as after a
 * compare-and-set.
 */
public final class UntracedEpoch {

    /**
     * An expression from which the epoch comes.
     *
     * @param field the field of its value that holds the epoch, if that is known
     * @param isWhole false if it is only one of several arguments from which a library makes the value
     * @param exit where the value is presented, or leaves the method of this step
     */
    private record Step(
            Mention use, String field, boolean isRaised, boolean isWhole, Optional<Mention> lostAt, Span exit) {

        Step to(Mention next) {
            return new Step(
                    next,
                    field,
                    isRaised,
                    isWhole,
                    lostAt,
                    next.member().equals(use.member()) ? exit : next.at().span());
        }

        Step to(Expression next) {
            return to(new Mention(use.member(), next));
        }

        Step lost() {
            return new Step(use, field, isRaised, isWhole, lostAt.or(() -> Optional.of(use)), exit);
        }

        Step in(String other, boolean staysWhole) {
            return new Step(use, other, isRaised, isWhole && staysWhole, lostAt, exit);
        }

        Step raised() {
            return new Step(use, field, true, isWhole, lostAt, exit);
        }
    }

    private final TransactionModel model;
    private final CallGraph graph;
    private final Worklist<Step> pending;
    private final Set<Position> lost = new HashSet<>();
    private boolean hasOrigin;
    private boolean isRefuted;
    private boolean isMarked;
    private boolean isOverwritten;
    private boolean mayBeClaim;

    private UntracedEpoch(TransactionModel model, Mention value) {
        this.model = model;
        this.graph = model.graph();
        this.pending = Worklist.of(List.of(
                new Step(value, "", false, true, Optional.empty(), value.at().span())));
        boolean isComplete = new Budget().attempt(() -> pending.forEach(this::follow));
        mayBeClaim |= !isComplete || !isRefuted;
        isRefuted |= !isComplete || !hasOrigin;
    }

    /** Returns what must be assumed for a value to be the claim's epoch; nothing if no assumption can help. */
    public static Set<Doubt> doubtsAbout(Mention value, TransactionModel model) {
        if (!model.sql().hasClaimTables() || !model.assumptions().mayCover(Premise.SAME_JOB)) {
            return Set.of();
        }
        UntracedEpoch epoch = new UntracedEpoch(model, value);
        if (epoch.isRefuted || (epoch.isOverwritten && !new OverwrittenEpochs(model).onlyRenews(value))) {
            return Set.of();
        }
        return (epoch.lost.isEmpty()
                        ? Stream.of(new Position(value.member(), value.at().span()))
                        : epoch.lost.stream())
                .map(
                        at -> new Doubt(
                                Premise.SAME_JOB,
                                at.member(),
                                at.span(),
                                "the key and the epoch are those of this worker's claim, and that no query or later claim replaces them"))
                .collect(Collectors.toSet());
    }

    /** Whether a value comes from a query, a constant or a clock, and on no way from a claim. */
    public static boolean isOther(Mention value, TransactionModel model) {
        return !new UntracedEpoch(model, value).mayBeClaim;
    }

    /** Whether a value comes from something that is marked as an epoch, and nothing refutes that. */
    public static boolean mayBeIn(Mention value, TransactionModel model) {
        UntracedEpoch epoch = new UntracedEpoch(model, value);
        return !epoch.isRefuted
                && (epoch.isMarked
                        || model.types()
                                .holdsClaims(model.graph().body(value.member()).type(value.at())));
    }

    /**
     * Whether the user assumes that the expression at a position is the claim's epoch, which the rules could not show.
     */
    public static boolean isAssumed(Provenance source, SourceFile file, Span at, TransactionModel model) {
        if (source instanceof Provenance.Claim
                || source.equals(Provenance.Other.TICKET)
                || !model.sql().hasClaimTables()
                || !model.assumptions().mayCover(Premise.SAME_JOB)) {
            return false;
        }
        Rule rule = source instanceof Provenance.Other ? Rule.EpochNotFromClaim : Rule.UnverifiableEpoch;
        return model.expressionAt(file, at)
                .filter(value -> model.assumptions()
                        .settle(
                                rule,
                                value.member(),
                                at,
                                isSeenByClaim(value, model)
                                        ? Set.of(
                                                new Doubt(
                                                        Premise.SAME_JOB,
                                                        value.member(),
                                                        at,
                                                        "this statement claims the job, by raising the epoch that was read for it"))
                                        : doubtsAbout(value, model)))
                .isPresent();
    }

    /**
     * A compare-and-set that takes no lease looks like a holder's statement, although it compares the epoch before the
     * claim.
     */
    private static boolean isSeenByClaim(Mention value, TransactionModel model) {
        List<StatementRole> roles = model.claims(value.member()) ? model.statementsIn(value.member()) : List.of();
        return model.graph().parameter(value) >= 0
                && roles.size() == 1
                && roles.get(0).check().filter(StatementRole.Check::raisesEpoch).isPresent();
    }

    private void follow(Step step) {
        Budget.spend(100);
        TypedBody body = graph.body(step.use().member());
        Expression value = step.use().at();
        List<Expression> same = value instanceof Expression.Lambda
                ? body.syntax().results(value)
                : body.syntax().sources().operands(value);
        Optional<KnownField> field =
                body.syntax().variable(value).isPresent() ? Optional.empty() : fieldOf(body, value);
        if (!same.isEmpty()) {
            same.forEach(each -> pending.add(step.to(each)));
        } else if (field.isPresent()) {
            ofField(step, body, field.get());
        } else if (value instanceof Expression.Name) {
            ofVariable(step, body);
        } else if (Trees.isCall(value)) {
            ofCall(step, body, body.syntax().asCall(value));
        } else if (value instanceof Expression.Element element) {
            pending.add(step.to(element.array()));
        } else if (value instanceof Expression.Array array) {
            array.elements()
                    .forEach(each -> pending.add(step.in(step.field(), false).to(each)));
        } else if (value instanceof Expression.Concatenation sum) {
            ofSum(step, body, sum.parts());
        } else if (value instanceof Expression.Operation sum && sum.operator().equals("+")) {
            ofSum(step, body, sum.operands());
        } else {
            isRefuted |=
                    step.isWhole() && !Trees.isLiteral(value, "null") && !(value instanceof Expression.ClassLiteral);
        }
    }

    private static Optional<KnownField> fieldOf(TypedBody body, Expression value) {
        if (value instanceof Expression.Reference
                || (value instanceof Expression.Call call && call.arguments().isEmpty())) {
            return body.returnedField(body.syntax().asCall(value));
        }
        return Trees.nameOf(value).isEmpty() ? Optional.empty() : body.field(value);
    }

    private void ofSum(Step step, TypedBody body, List<Expression> parts) {
        boolean isText =
                parts.stream().anyMatch(each -> Names.isTextType(body.type(each).name()));
        List<Expression> others = parts.stream()
                .filter(each -> !Trees.isLiteral(each, "1") && !Trees.isLiteral(each, "1L"))
                .toList();
        isRefuted |= !isText && (step.isRaised() || parts.size() != 2 || others.size() != 1);
        others.forEach(each -> pending.add(
                (isText ? step.in(step.field(), false) : step.raised()).lost().to(each)));
    }

    private void ofField(Step step, TypedBody body, KnownField field) {
        Expression access = step.use().at();
        String owner = field.in().type().qualifiedName();
        List<String> epochs = new EpochObjects(model.module()).epochFields(owner);
        boolean isBean = Names.hasAnnotation(field.in().type().annotations(), ThreadTransactions::declaresComponent);
        boolean isValue = Containers.isValue(model.module().typeOf(field));
        isMarked |= epochs.contains(field.field().name());
        boolean isOtherPart =
                isValue && !epochs.isEmpty() && !epochs.contains(field.field().name());
        isRefuted |= step.isWhole() && isOtherPart;
        if (isOtherPart || access instanceof Expression.Reference) {
            return;
        } else if (!field.isStatic() && !Trees.isItself(body.receiver(access)) && !isBean) {
            pending.add(step.in(field.field().name(), true).to(body.receiver(access)));
            return;
        }
        isOverwritten |= (isBean || field.isStatic()) && new OverwrittenEpochs(model).isReadAt(step.use(), field);
        Usages usages = new Usages(model.module());
        List<Mention> assigned = Stream.concat(
                        field.field().initializer().map(each -> new Mention(Member.of(field), each)).stream(),
                        usages.writes(field).stream())
                .toList();
        assigned.forEach(each -> pending.add(step.lost().to(each)));
        usages.aliases(field).forEach(each -> ofContents(step.lost(), each));
        // The field of a job's own entity is the row's. A value that a bean gets only once is the same for all claims.
        boolean isSetting = (isBean || field.isStatic())
                && assigned.stream()
                        .map(Mention::member)
                        .allMatch(each -> each.field().isPresent() || each.isConstructor());
        isRefuted |= model.sql().jobTableOf(owner).isPresent() || (isSetting && isValue && step.isWhole());
        if (assigned.isEmpty()) {
            end(step.lost());
        }
    }

    /** Follows what a use of a container or object stores in it. */
    private void ofContents(Step step, Mention use) {
        TypedBody body = graph.body(use.member());
        body.syntax()
                .calledOn(use.at())
                .filter(call -> !call.arguments().isEmpty()
                        && (PlainCalls.stores(call.name())
                                || Containers.stores(call.name())
                                || Containers.hasFallback(call.name())))
                .filter(call -> !graph.isApplication(body.owner(call))
                        || step.field().isEmpty()
                        || Names.property(call.name()).equals(step.field()))
                .ifPresent(call -> ofArguments(step, body, call));
        body.syntax()
                .parent(use.at())
                .filter(part -> part instanceof Expression.Element
                        || step.field().isEmpty()
                        || Trees.nameOf(part).equals(step.field()))
                .flatMap(body.syntax()::change)
                .ifPresent(change -> pending.add(step.to(new Mention(use.member(), change))));
    }

    /** Follows what earlier code may have stored as the epoch of a variable's object, under whatever name. */
    private void ofEarlierStores(Step step, TypedBody body) {
        Expression name = step.use().at();
        BodySyntax syntax = body.syntax();
        EpochObjects objects = new EpochObjects(model.module());
        String type = body.type(name).name();
        if (syntax.variable(name).isEmpty()
                || !objects.epochFields(type).contains(step.field())
                || model.claims(body.member())) {
            return;
        }
        FieldStores stores = FieldStores.of(
                graph, model.module().fieldSignature(type, step.field()).orElseThrow());
        Budget.spend(syntax.expressions().size());
        List<FieldStores.Store> earlier = syntax.expressions().stream()
                .filter(code -> code.span().end() < name.span().start())
                .flatMap(code -> stores.at(body, code).stream())
                .filter(store -> SharedObjects.of(graph).changedThrough(body, store.object(), objects::carries).stream()
                        .anyMatch(each -> syntax.variable(each).equals(syntax.variable(name))))
                .toList();
        for (FieldStores.Store store : earlier) {
            isRefuted |= store.source().isEmpty();
            store.source()
                    .ifPresent(source -> pending.add(
                            step.in(store.sourceField().orElse(""), true).to(source)));
        }
    }

    private void ofVariable(Step step, TypedBody body) {
        Member member = body.member();
        Expression name = step.use().at();
        BodySyntax syntax = body.syntax();
        List<Expression.Call> claims = syntax.calls().stream()
                .filter(call -> step.isRaised()
                        && !syntax.isReassigned(name)
                        && body.targets(call).stream().anyMatch(model::claims))
                .filter(call -> call.arguments().stream()
                        .flatMap(syntax::ingredients)
                        .anyMatch(each -> syntax.variable(each).isPresent()
                                && syntax.variable(each).equals(syntax.variable(name))))
                .toList();
        if (!claims.isEmpty()) {
            isRefuted |= claims.stream().anyMatch(each -> isUsedAfterLosing(body, each, step.exit()));
            end(step);
            return;
        }
        if (!step.isRaised() && isTicketOfClaim(body, name)) {
            isMarked = true;
            end(step);
            return;
        }
        new Usages(model.module()).definitions(step.use()).forEach(each -> pending.add(step.to(each)));
        syntax.usesOf(name).forEach(each -> ofContents(step, new Mention(member, each)));
        syntax.inputOf(name).ifPresent(callback -> ofInput(step, body, callback));
        ofEarlierStores(step, body);
        int position = graph.parameter(step.use());
        if (position >= 0) {
            isMarked |= model.callee(member).epochs().contains(position);
            for (Links.Link link : model.links().to(member)) {
                TypedBody caller = graph.body(link.caller());
                (caller.targets(link.call()).contains(member)
                                ? caller.operands(link.call(), position, false)
                                : link.call().arguments())
                        .forEach(each -> pending.add(step.to(new Mention(link.caller(), each))));
            }
            if (model.links().to(member).isEmpty()) {
                end(step);
            }
        }
    }

    /** Whether a variable holds a random value that its method has given to a claim, to be stored as the ticket. */
    private boolean isTicketOfClaim(TypedBody body, Expression name) {
        BodySyntax syntax = body.syntax();
        if (!EpochTypes.of(model.module()).hasTickets() || syntax.isReassigned(name)) {
            return false;
        }
        List<Expression.Call> claims = syntax.usesOf(name)
                .flatMap(each -> syntax.consumer(each).stream())
                .filter(call -> body.targets(call).stream().anyMatch(model::claims))
                .toList();
        Optional<Expression> random = syntax.chain(name)
                .filter(each -> each instanceof Expression.Call call
                        && body.targets(call).isEmpty()
                        && ExternalEffects.isNondeterministic(call.name()))
                .findFirst();
        if (claims.size() != 1 || random.isEmpty()) {
            return false;
        }
        // Two claims with one ticket cannot be told apart.
        Span claim = claims.get(0).span();
        return claim.end() <= name.span().start()
                && syntax.nodes(Statement.Loop.class)
                        .noneMatch(loop -> loop.body().span().contains(claim)
                                && !loop.body().span().contains(random.get().span()));
    }

    /** The loser of a compare-and-set would compute the winner's epoch. */
    private boolean isUsedAfterLosing(TypedBody body, Expression.Call claim, Span use) {
        Statement code = body.syntax().enclosingClosure(claim).orElse(null) instanceof Expression.Lambda lambda
                ? lambda.body()
                : body.member().method().body().orElseThrow();
        Optional<String> noRow =
                Optional.of(Names.unboxed(body.type(claim).name()).equals("boolean") ? "false" : "0");
        List<Statement> afterLosing = new FollowingCode(body.syntax(), claim, loop -> true, any -> false)
                .in(code, true, false, noRow)
                .statements();
        return !code.span().contains(use)
                || use.end() < claim.span().start()
                || afterLosing.stream().anyMatch(each -> each.span().contains(use));
    }

    /**
     * A library passes a callback the contents of its receiver. A helper passes what its own call of the callback has.
     */
    private void ofInput(Step step, TypedBody body, Expression callback) {
        Expression.Call runner = body.syntax().consumer(callback).orElse(null);
        if (runner == null) {
            mayBeClaim = true;
            isRefuted = true;
        } else if (body.targetsWithBody(runner).isEmpty()) {
            pending.add(step.to(model.sql().isStatement(body, runner) ? runner : body.receiver(runner)));
        } else {
            int position = BodySyntax.position(runner.arguments(), callback);
            body.targetsWithBody(runner).stream()
                    .map(graph::body)
                    .forEach(helper -> helper.syntax().calls().stream()
                            .filter(call ->
                                    graph.parameter(new Mention(helper.member(), helper.receiver(call))) == position)
                            .forEach(call -> ofArguments(step.lost(), helper, call)));
        }
    }

    private void ofCall(Step step, TypedBody body, Expression.Call call) {
        List<Member> targets = model.targets(body, call);
        boolean isStatement = model.sql().isStatement(body, call);
        if (isStatement || call.name().equals("randomUUID")) {
            // In a program that declares no claim at all, any statement may be one, and any UUID its ticket.
            mayBeClaim |= !model.module().hasClaims()
                    && !(isStatement && model.module().exists(FencingRuntime.TOKEN));
        } else {
            mayBeClaim |= body.owner(call).startsWith("dev.fencing.runtime.") && !step.isRaised();
        }
        if (targets.stream().anyMatch(model::claims)
                || (isStatement
                        && model.sql().of(body, call, List.of()).stream()
                                .anyMatch(each -> each.role().grantsClaim()))) {
            isRefuted |= step.isRaised();
            isMarked |= step.field().isEmpty();
            end(step);
        } else if (isStatement
                || targets.stream().anyMatch(each -> each.isCompiled() && model.has(each, Effect.DATABASE))) {
            isRefuted = true;
        } else if (JavaTime.readsClock(call.name())
                || ExternalEffects.isNondeterministic(call.name())
                || PlainCalls.computes(body.owner(call))) {
            isRefuted |= step.isWhole();
        } else if (call.name().equals(BodySyntax.CONSTRUCTOR)) {
            String type = body.type(body.receiver(call)).name();
            List<String> wanted =
                    step.field().isEmpty() ? new EpochObjects(model.module()).epochFields(type) : List.of(step.field());
            model.keyFields().filledBy(body, call, type).entrySet().stream()
                    .filter(each -> wanted.contains(each.getValue().field().name())
                            && each.getKey() < call.arguments().size())
                    .findFirst()
                    .ifPresentOrElse(
                            each -> pending.add(
                                    step.in("", true).to(call.arguments().get(each.getKey()))),
                            () -> ofArguments(step.in(step.field(), false), body, call));
        } else if (!body.targetsWithBody(call).isEmpty()) {
            targets.stream().flatMap(graph::results).forEach(each -> pending.add(step.to(each)));
        } else if (body.types().isStatic(call)) {
            ofArguments(step.lost(), body, call);
        } else {
            pending.add(step.to(body.receiver(call)));
            if (!Containers.returnsElement(call.name(), call.arguments().size())
                    || Containers.hasFallback(call.name())) {
                ofArguments(step.in(step.field(), Containers.hasFallback(call.name())), body, call);
            }
        }
    }

    /** The key of a map says nothing about the value that is stored under it. */
    private void ofArguments(Step step, TypedBody body, Expression.Call call) {
        boolean hasKey =
                Containers.isKeyed(body.owner(call)) && call.arguments().size() == 2;
        List<Expression> values =
                call.arguments().subList(hasKey ? 1 : 0, call.arguments().size());
        boolean isOnly = values.size() == 1 && !(hasKey && call.arguments().get(0) instanceof Expression.Text);
        values.forEach(each -> pending.add(step.in(step.field(), isOnly).to(new Mention(body.member(), each))));
    }

    private void end(Step step) {
        hasOrigin = true;
        mayBeClaim |= !step.isRaised();
        step.lostAt().ifPresent(at -> lost.add(new Position(at.member(), at.at().span())));
    }
}
