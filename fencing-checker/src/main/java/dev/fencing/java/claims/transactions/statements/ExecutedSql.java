package dev.fencing.java.claims.transactions.statements;

import dev.fencing.finding.Provenance;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.flow.locks.LockedValues;
import dev.fencing.java.flow.models.orm.LockedQueries;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.entities.LateLocks;
import dev.fencing.java.jobs.summaries.BoundValueTracer;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.assumptions.Assumptions;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.proof.fence.PossibleCheck;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.StatementRole;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.Commits;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the statements that calls send to the database, and the operands that are bound to their parameters.
 *
 * <pre>{@code
 * jdbc.update(strict ? BY_ID_AND_EPOCH : BY_ID, parameters);   // no claim check: one text lacks the epoch
 * }</pre>
 *
 * <p>Every possible text is listed. One that cannot be read has an unknown role, which checks nothing and may commit.
 */
public final class ExecutedSql {

    /**
     * One possible text of a statement. {@code epochAt} is the expression or parameter that gives a check its epoch.
     */
    public record Sql(
            StatementRole role,
            Operation.Outcome outcome,
            Operands bound,
            boolean isMapperQuery,
            Optional<Span> epochAt) {

        Sql(StatementRole role) {
            this(
                    role,
                    Operation.Outcome.NOTHING,
                    (parameter, call, state) -> Optional.empty(),
                    false,
                    Optional.empty());
        }
    }

    /** An operand, and the properties that the library reads from it, as for {@code #{job.id}}. */
    public record Bound(TrackedValue value, List<Identity.Step> properties) {}

    /** Looks up the value of a bind parameter. */
    public interface Operands {
        Optional<Bound> of(StatementRole.Bind parameter, Invocation call, State state);
    }

    /** The statements of one method, by the call that executes them. */
    private record Body(Map<Span, List<Sql>> executed, Map<Span, List<StatementRole>> uses, Set<Span> bound) {}

    private final DeclaredStatements declared;
    private final CallGraph graph;
    private final ProgramIndex module;
    private final Declarations declarations;
    private final Declarations entities;
    private final MethodSummaries summaries;
    private final DeclaredSql declaredSql;
    private final Map<Member, Body> bodies = new HashMap<>();
    private final IdentityHashMap<Expression, Boolean> statements = new IdentityHashMap<>();
    private final IdentityHashMap<TextExpression, Boolean> tooManyTexts = new IdentityHashMap<>();
    private final Set<String> withoutClaimTables = new HashSet<>();

    /** {@code entities} declares the entities of the tables in {@code declarations}. */
    public ExecutedSql(
            Declarations declarations, Declarations entities, MethodSummaries summaries, DeclaredSql declaredSql) {
        this.module = declaredSql.module();
        this.graph = CallGraph.of(module);
        this.declarations = declarations;
        this.entities = entities;
        this.summaries = summaries;
        this.declaredSql = declaredSql;
        this.declared = new DeclaredStatements(this, declaredSql);
    }

    public DeclaredStatements declared() {
        return declared;
    }

    /** Whether a call sends a statement, other than by a body of the application. */
    public boolean isStatement(TypedBody body, Expression.Call call) {
        return statements.computeIfAbsent(call, key -> {
            if (!body.targets(call).isEmpty()) {
                return body.targets(call).stream().allMatch(declared::isDeclaration);
            }
            String owner = body.owner(call);
            List<Operation> operations = body.operations(call);
            boolean isKnownToSend = operations.isEmpty()
                    ? StatementApis.sends(owner, call.name())
                    : operations.stream().anyMatch(StatementApis::sends);
            return isKnownToSend
                    || declared.isRepository(owner)
                    || declared.isMapper(owner)
                    || executesBuiltStatement(body, call);
        });
    }

    /** Whether a call ends a chain such as {@code jdbc.sql(…).param(id).update()}, which only its values show. */
    private boolean executesBuiltStatement(TypedBody body, Expression.Call call) {
        return !body.member().isCompiled()
                && StatementApis.mayExecute(call.name())
                && !isContainer(body.type(body.receiver(call)))
                && body(body.member()).executed().containsKey(call.span());
    }

    /** Streams and optionals have a {@code map} too, for which no method needs evaluating. */
    private static boolean isContainer(StaticType type) {
        return !type.guessed() && type.name().startsWith("java.util.");
    }

    /** Notes the strings of a file, so that its methods are searched for claim checks only if they can have one. */
    public void evaluated(SourceFile file, List<MethodState> members) {
        List<String> names = Stream.of(declarations, entities)
                .flatMap(all -> all.claims().stream()
                        .map(ClaimTable::name)
                        .flatMap(table -> Stream.concat(Stream.of(table.name()), all.aliases(table).stream())))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        if (!names.isEmpty()
                && members.stream()
                        .flatMap(each -> each.uses().stream())
                        .flatMap(use -> Expansion.strings(use.text()))
                        .map(text -> text.toLowerCase(Locale.ROOT))
                        .noneMatch(text -> names.stream().anyMatch(text::contains))) {
            withoutClaimTables.add(file.path());
        }
    }

    /** Whether the SQL that a method sends itself may name a claim table. */
    public boolean mayNameClaimTable(Member member) {
        return !member.hasBody() || mayNameClaimTable(member.in().file());
    }

    public boolean mayNameClaimTable(SourceFile file) {
        return !withoutClaimTables.contains(file.path());
    }

    /** Whether a call may begin or end a transaction by hand, or run code in the database that does. */
    public boolean controls(TypedBody body, Expression.Call call) {
        return body.targets(call).isEmpty()
                && StatementApis.controls(module.withSupertypes(body.owner(call)), call.name());
    }

    /** Whether an operand may be bound to a claim check, which a later statement may execute. */
    public boolean isBound(Member member, Span operand) {
        return mayNameClaimTable(member) && body(member).bound().contains(operand);
    }

    /** Returns the name of a claim table, also if a query names it by its entity. */
    public TableName tableOf(ClaimTable table) {
        return declarations.claims().contains(table)
                ? table.name()
                : Entities.of(module).all().stream()
                        .filter(each ->
                                each.name().equalsIgnoreCase(table.name().name()))
                        .flatMap(each -> each.rows().stream())
                        .flatMap(each -> declarations.claim(each).stream())
                        .findFirst()
                        .orElse(table)
                        .name();
    }

    /** Returns the claim table to which a class is mapped. */
    public Optional<TableName> jobTableOf(String type) {
        return Entities.of(module).below(type).stream()
                .flatMap(each -> each.rows().stream())
                .flatMap(each -> declarations.claim(each).stream())
                .map(ClaimTable::name)
                .findFirst();
    }

    /** Whether a library generates an insert into a claim table for a call, if the object that it is given is new. */
    public boolean savesJob(TypedBody body, Expression.Call call) {
        boolean mayInsert = ManagedEntities.onlyInserts(call.name()) || ManagedEntities.insertsOrUpdates(call.name());
        return mayInsert
                && call.arguments().size() == 1
                && jobTableOf(body.type(call.arguments().get(0)).content().name())
                        .isPresent()
                && isStatement(body, call);
    }

    /** Whether a value is the entity of a job, or has one in a field. */
    public boolean mayLeadToJob(StaticType type) {
        return jobTableOf(type.content().name()).isPresent()
                || module.hierarchyOf(type.content().name())
                        .anyMatch(in -> in.type().fields().stream()
                                .flatMap(field -> Stream.concat(Stream.of(field.type()), field.arguments().stream()))
                                .anyMatch(each ->
                                        jobTableOf(module.qualified(each, in)).isPresent()));
    }

    /** Returns the statements of a library's call. Its SQL may come from the calls that have led to it. */
    public List<Sql> of(TypedBody body, Expression.Call call, List<Position> callers) {
        Optional<Sql> find = lockingFind(body, call);
        if (find.isPresent()) {
            return List.of(find.get());
        }
        List<Sql> known = body(body.member()).executed().getOrDefault(call.span(), List.of());
        boolean isUnknown = known.isEmpty()
                ? body.operations(call).stream().anyMatch(each -> StatementApis.takesAnySql(body.owner(call), each))
                : known.stream().anyMatch(each -> each.role().equals(StatementRole.UNKNOWN));
        if (!isUnknown) {
            return known;
        }
        List<StatementRole> own = known.isEmpty() ? passedTo(body.member(), call.span()) : List.of();
        return orUnknown(
                own.isEmpty()
                        ? callers.stream()
                                .flatMap(each -> passedTo(each.member(), each.span()).stream())
                                .toList()
                        : own);
    }

    /** Returns the query that {@code find(Job.class, id, PESSIMISTIC_WRITE)} stands for. */
    public Optional<Sql> lockingFind(TypedBody body, Expression.Call call) {
        if (!call.name().equals("find")
                || call.arguments().stream().skip(2).map(Trees::nameOf).noneMatch(EntityLocking::locksRows)
                || !ManagedEntities.isSession(body.owner(call))) {
            return Optional.empty();
        }
        return Entities.of(module)
                .of(body.type(call).name())
                .flatMap(entity -> entities.claim(TableName.of(entity.name())).map(table -> {
                    StatementRole role = StatementRole.of(
                            module.sql()
                                    .parse(SqlText.of("SELECT e FROM " + entity.name() + " e WHERE e."
                                            + table.keyColumns().get(0) + " = ?1")),
                            entities,
                            true);
                    Optional<String> flaw = new LateLocks(graph).ofFind(body, call, entity);
                    return new Sql(
                            flaw.isPresent() ? role.withoutCheck(flaw) : role,
                            Operation.Outcome.NOTHING,
                            (parameter, given, state) ->
                                    Optional.of(new Bound(given.arguments().get(1), List.of())),
                            false,
                            Optional.empty());
                }));
    }

    /** Returns a claim table as it is declared, also if a query names it by its entity. */
    public ClaimTable declarationOf(ClaimTable table) {
        return declarations.claim(tableOf(table)).orElse(table);
    }

    /** Returns the claim tables under the names of their entities. */
    List<ClaimTable> claimEntities() {
        return entities.claims();
    }

    public boolean hasClaimTables() {
        return !declarations.claims().isEmpty();
    }

    /** Returns the roles of the SQL strings among the arguments of a call. */
    public List<StatementRole> passedTo(Member member, Span call) {
        return body(member).uses().entrySet().stream()
                .filter(each -> call.contains(each.getKey()))
                .flatMap(each -> each.getValue().stream())
                .map(each -> each.withoutCheck(Optional.empty()))
                .toList();
    }

    public List<Sql> preparedIn(TypedBody body, Expression callback) {
        return orUnknown(passedTo(body.member(), callback.span()));
    }

    private static List<Sql> orUnknown(List<StatementRole> roles) {
        return (roles.isEmpty() ? List.of(StatementRole.UNKNOWN) : roles)
                .stream().map(Sql::new).toList();
    }

    private Body body(Member member) {
        return bodies.computeIfAbsent(
                member, key -> Budget.separately(() -> read(member)).orElse(new Body(Map.of(), Map.of(), Set.of())));
    }

    private Body read(Member member) {
        Body found = new Body(new HashMap<>(), new LinkedHashMap<>(), new HashSet<>());
        summaries.body(module.methods().callee(member)).ifPresent(body -> {
            BoundValueTracer values = new BoundValueTracer(body);
            for (Expression call : body.callsInOrder()) {
                boolean isLocked = !body.executedBy(call).isEmpty() && LockedQueries.isLocked(body.syntax(), call);
                Optional<Mention> lock = isLocked ? Optional.of(new Mention(member, call)) : Optional.empty();
                for (MethodState.Execution each : body.executedBy(call)) {
                    declaredSql
                            .texts(each.use())
                            .forEach(text -> found.executed()
                                    .computeIfAbsent(call.span(), key -> new ArrayList<>())
                                    .add(inBody(body, values, each, text, lock, found.bound())));
                }
            }
            for (SqlUse use : body.uses()) {
                declaredSql
                        .texts(use)
                        .filter(text -> use.isRun()
                                || !text.writes().isEmpty()
                                || Commits.occurIn(text)
                                || Commits.areRuledOut(text))
                        .forEach(text -> found.uses()
                                .computeIfAbsent(use.at(), key -> new ArrayList<>())
                                .add(role(text, use, false)));
            }
        });
        return found;
    }

    private Sql inBody(
            MethodState body,
            BoundValueTracer values,
            MethodState.Execution execution,
            ParsedSql text,
            Optional<Mention> lock,
            Set<Span> operands) {
        StatementRole role = new LateLocks(graph)
                .inCall(
                        roleIn(body.types().member(), text, execution.use(), lock.isPresent()),
                        execution.use().language() == Language.ENTITIES ? lock : Optional.empty());
        Map<StatementRole.Bind, Operands> all = new HashMap<>();
        for (StatementRole.Bind parameter : role.binds()) {
            SqlUse use = execution.use();
            use.bound(parameter.name(), parameter.ordinal(), BindParameters.in(text))
                    .flatMap(bound -> ofHelper(body, use, parameter, bound, operands)
                            .or(() -> ofArgument(values, use, bound, operands)))
                    .ifPresent(operand -> all.put(parameter, operand));
        }
        return new Sql(
                role,
                execution.outcome(),
                (parameter, call, state) ->
                        Optional.ofNullable(all.get(parameter)).flatMap(each -> each.of(parameter, call, state)),
                false,
                epochAt(role, execution.use(), text));
    }

    private Optional<Operands> ofArgument(BoundValueTracer values, SqlUse use, SqlUse.Bound bound, Set<Span> operands) {
        return values.traced().flatMap(traced -> traced.argumentAt(bound.at())).map(argument -> {
            operands.add(argument.span());
            return (parameter, call, state) -> bound.exact() || isOnlySource(call, use, argument)
                    ? Optional.of(bound(
                            state.get(call.frame().slot(argument.span())),
                            call.body().type(argument).name(),
                            parameter,
                            bound))
                    : Optional.empty();
        });
    }

    private Optional<Operands> ofHelper(
            MethodState body, SqlUse use, StatementRole.Bind bind, SqlUse.Bound bound, Set<Span> operands) {
        return Optional.of(use)
                .filter(each -> each.is(SqlUse.Trait.OF_HELPER))
                .flatMap(any -> new HelperOperands(graph, body).of(bind, bound))
                .map(operand -> {
                    operand.argument().ifPresent(operands::add);
                    return (parameter, call, state) -> {
                        TrackedValue value = state.get(operand.slot().apply(call.frame()));
                        return Optional.of(new Bound(
                                value.asEpoch(value.epoch() || bound.source() instanceof Provenance.Claim),
                                operand.properties()));
                    };
                });
    }

    /**
     * Whether one chain of calls builds and executes a statement, and binds nothing but the properties of one object.
     */
    private boolean isOnlySource(Invocation call, SqlUse use, Expression object) {
        TypedBody body = call.body();
        List<Expression.Call> steps = body.syntax().steps(call.call());
        boolean isUnbroken = body.syntax().laterSteps(steps.get(0)).count() >= steps.size() - 1;
        Span whole =
                isUnbroken ? new Span(steps.get(0).span().start(), call.span().end()) : call.span();
        boolean isOneExpression = whole.contains(object.span()) && whole.contains(use.at());
        if (!graph.isApplication(body.type(object).name()) || !isOneExpression) {
            return false;
        }
        boolean isConditional = steps.stream()
                .flatMap(step -> Trees.find(step, Expression.Conditional.class))
                .anyMatch(each -> each.span().contains(object.span()));
        Stream<Expression.Call> binders = steps.stream()
                .filter(step -> body.operations(step).stream().anyMatch(Operation.Binds.class::isInstance));
        return !isConditional && binders.count() < 2;
    }

    Bound bound(TrackedValue value, String type, StatementRole.Bind parameter, SqlUse.Bound bound) {
        List<Identity.Step> properties = new ArrayList<>();
        String owner = type;
        // The name may begin with that of the operand itself.
        for (String name : parameter.name().split("[.()]", -1)) {
            Optional<KnownField> field = module.field(owner, Names.property(name));
            if (field.isPresent()) {
                properties.add(Identity.Step.of(field.get()));
                owner = module.typeOf(field.get());
            }
        }
        if (properties.isEmpty()
                && graph.isApplication(type)
                && !parameter.name().isEmpty()) {
            properties.add(new Identity.Step(type, Names.simple(parameter.name()), false));
        }
        return new Bound(value.asEpoch(value.epoch() || bound.source() instanceof Provenance.Claim), properties);
    }

    static Optional<Span> epochAt(StatementRole role, SqlUse use, ParsedSql text) {
        return role.check()
                .map(StatementRole.Check::epoch)
                .filter(role.binds()::contains)
                .flatMap(each -> use.bound(each.name(), each.ordinal(), BindParameters.in(text)))
                .map(SqlUse.Bound::at);
    }

    /** Whether the user assumes a check in the statement of a call, or of a method that a library implements. */
    public boolean isAssumedCheck(Member member, Span call) {
        if (!Assumptions.of(module).covers(Premise.SQL_CHECKS_CLAIM, member)) {
            return false;
        }
        List<Sql> texts =
                member.hasBody() ? body(member).executed().getOrDefault(call, List.of()) : declared.of(member);
        return !texts.isEmpty() && texts.stream().allMatch(each -> each.role().isAssumedCheck());
    }

    StatementRole roleIn(Member member, ParsedSql text, SqlUse use, boolean isLocked) {
        StatementRole role = role(text, use, isLocked);
        boolean isKnown = role.grantsClaim() || role.checkedTable().isPresent();
        return role.check().isPresent()
                        || !role.locksClaims()
                        || isKnown
                        || !Assumptions.of(module).covers(Premise.SQL_CHECKS_CLAIM, member)
                ? role
                : PossibleCheck.of(
                                text.tokens(),
                                text.writes(),
                                use.language() == Language.ENTITIES ? entities : declarations)
                        .map(each -> role.assuming(each, text.tokens()))
                        .orElse(role);
    }

    private StatementRole role(ParsedSql text, SqlUse use, boolean isLocked) {
        boolean namesEntities = use.language() == Language.ENTITIES;
        StatementRole role = StatementRole.of(text, namesEntities ? entities : declarations, isLocked && namesEntities);
        boolean isOfClaims = role.check().isPresent()
                || role.rowWrite().isPresent()
                || role.rowRead().isPresent();
        return isOfClaims
                        && (use.is(SqlUse.Trait.INCOMPLETE)
                                || tooManyTexts.computeIfAbsent(
                                        use.text(),
                                        each -> Expansion.allStrings(each).isEmpty()))
                ? role.withoutCheck(Optional.of("has too many possible texts"))
                : role;
    }

    public Optional<LockedValues> values(Member member) {
        return summaries.body(module.methods().callee(member)).flatMap(body -> new BoundValueTracer(body).traced());
    }
}
