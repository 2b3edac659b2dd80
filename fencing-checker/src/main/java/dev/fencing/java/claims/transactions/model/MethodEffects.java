package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.flow.models.orm.PersistenceContextCalls;
import dev.fencing.java.jobs.spring.ProxyAdvice;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Callee;
import dev.fencing.sqlrules.check.RowRead;
import dev.fencing.sqlrules.check.StatementRole;
import dev.fencing.sqlrules.check.StatementTrait;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Effect}s of a method and of all that it calls. Only those about checks need its SQL.
 *
 * <pre>{@code
 * void finish(Job job) { store.complete(job); }   // CHECKS, because its callee does
 * }</pre>
 *
 * <p>An effect says what may happen, so those of all possible callees are added up. Effects select the code that is
 * interpreted, and no write is proved by one.
 */
public final class MethodEffects {

    private final TransactionModel model;
    private final Predicate<Member> reachesJavaCheck;
    private final Summary ofCalls = new Summary(this::ofCalls);
    private final Summary ofBoundaries = new Summary(this::ofBoundaries);
    private final Summary ofStatements = new Summary(this::ofStatements);
    private final Summary ofEntities = new Summary(this::ofEntities);
    private final Summary ofControl = new Summary(this::ofControl);
    private final Summary ofWrites = new Summary(this::ofWrites);
    private final Map<Member, Boolean> helpers = new HashMap<>();
    private @Nullable Set<Member> aboveChecks;

    MethodEffects(TransactionModel model, Predicate<Member> reachesJavaCheck) {
        this.model = model;
        this.reachesJavaCheck = reachesJavaCheck;
    }

    boolean has(Member member, Effect effect) {
        return summary(effect).withCallees.get(member).contains(effect)
                || (effect == Effect.CHECKS && has(member, Effect.LOCKS_KEY) && reachesJavaCheck.test(member));
    }

    public boolean hasItself(Member member, Effect effect) {
        return summary(effect).own(member).contains(effect);
    }

    /**
     * Whether a method has {@link Effect#CHECKS}. The search starts at the checks, which is cheaper if all methods are
     * asked.
     */
    public boolean reachesCheck(Member member) {
        if (aboveChecks == null) {
            aboveChecks = model.links()
                    .above(model.graph()
                            .members()
                            .filter(each -> model.sql().mayNameClaimTable(each) && hasItself(each, Effect.CHECKS)));
        }
        return aboveChecks.contains(member) || reachesJavaCheck.test(member);
    }

    /** Whether a method leads to a lock after which Java compares the epoch. */
    public boolean reachesJavaCheck(Member member) {
        return reachesJavaCheck.test(member);
    }

    private Summary summary(Effect effect) {
        return switch (effect) {
            case DATABASE, SNEAKS, READS_CONTEXT -> ofCalls;
            case BEGINS -> ofBoundaries;
            case LOADS_JOBS -> ofEntities;
            case INTERFERES, MAY_COMMIT -> ofControl;
            case CHECKS_IN_WRITE -> ofWrites;
            case CHECKS, BYPASSES_ENTITIES, LOCKS_JOBS, LOCKS_KEY, READS_JOBS, SEARCHES_JOBS, ENQUEUES, UNSEEN ->
                ofStatements;
        };
    }

    /** Whether a method itself sends a write that has a claim check in its condition. */
    public boolean checksInOwnWrite(Member member) {
        return hasItself(member, Effect.CHECKS_IN_WRITE);
    }

    private Set<Effect> ofCalls(Member member) {
        Set<Effect> found = EnumSet.noneOf(Effect.class);
        TypedBody body = model.graph().body(member);
        if (model.sql().declared().isDeclaration(member)) {
            found.add(Effect.DATABASE);
        }
        for (Expression.Call call : body.syntax().calls()) {
            if (!found.contains(Effect.DATABASE) && body.targets(call).isEmpty() && model.usesDatabase(body, call)) {
                found.add(Effect.DATABASE);
            } else if (PlainCalls.throwsSneakily(call.name())) {
                found.add(Effect.SNEAKS);
            } else if (call.arguments().isEmpty()
                    && PlainCalls.readsThreadContext(body.owner(call), call.name())
                    && model.types().holdsClaims(body.type(call))) {
                found.add(Effect.READS_CONTEXT);
            }
        }
        if (!model.checkedIn(member).stream()
                .allMatch(type -> member.method().thrown().stream()
                        .anyMatch(each -> Names.simple(each).equals(Names.simple(type))))) {
            found.add(Effect.SNEAKS);
        }
        return found;
    }

    private Set<Effect> ofBoundaries(Member member) {
        TypedBody body = model.graph().body(member);
        ProxyAdvice advice = model.spring().advice(member);
        return advice.transaction().isPresent()
                        || advice.isJdbiTransaction()
                        || body.syntax().calls().stream()
                                .anyMatch(call -> model.spring().wiring().isTemplateCall(body, call))
                ? Set.of(Effect.BEGINS)
                : Set.of();
    }

    private Set<Effect> ofStatements(Member member) {
        Set<Effect> found = EnumSet.noneOf(Effect.class);
        List<StatementRole> statements = model.sql().mayNameClaimTable(member) ? model.statementsIn(member) : List.of();
        for (StatementRole role : statements) {
            found.addAll(locks(role));
            if (role.has(StatementTrait.SEARCHES_JOBS)) {
                found.add(Effect.SEARCHES_JOBS);
            }
            if (role.changesJobs()) {
                found.add(Effect.BYPASSES_ENTITIES);
            }
            if (role.check().isPresent() || role.flaw().isPresent()) {
                found.add(Effect.CHECKS);
            } else if (role.checkedTable().isPresent()) {
                found.add(Effect.CHECKS_IN_WRITE);
            } else if (role.readsClaims()) {
                found.add(Effect.READS_JOBS);
            } else if (role.enqueues()) {
                found.add(Effect.ENQUEUES);
            }
        }
        TypedBody body = model.graph().body(member);
        for (Expression.Call call : body.syntax().calls()) {
            model.sql().lockingFind(body, call).ifPresent(each -> found.addAll(locks(each.role())));
            if (PersistenceContextCalls.isClearedBy(body, call)) {
                found.add(Effect.BYPASSES_ENTITIES);
            }
            if (model.sql().savesJob(body, call)) {
                found.add(Effect.ENQUEUES);
            }
        }
        if (model.sql().declared().derivesSearch(member)) {
            found.add(Effect.SEARCHES_JOBS);
        }
        if (BuildVisibility.of(model.module()) == BuildVisibility.ONE_MODULE
                && statements.isEmpty()
                && isUnseen(member)) {
            found.add(Effect.UNSEEN);
        }
        return found;
    }

    private static Set<Effect> locks(StatementRole role) {
        return role.rowRead()
                .filter(each -> each.hasLock() && role.check().isEmpty())
                .map(each ->
                        each.key().isEmpty() ? Set.of(Effect.LOCKS_JOBS) : Set.of(Effect.LOCKS_JOBS, Effect.LOCKS_KEY))
                .orElse(Set.of());
    }

    private Set<Effect> ofControl(Member member) {
        if (new Interference(model).isPossibleIn(member)) {
            return Set.of(Effect.INTERFERES);
        }
        List<StatementRole> roles =
                has(member, Effect.DATABASE) ? withPassedSql(member).toList() : List.of();
        boolean passesSqlOn = roles.contains(StatementRole.UNKNOWN)
                && model.callee(member).parameterTypes().stream().anyMatch(Names::isTextType);
        if (passesSqlOn
                || roles.stream()
                        .anyMatch(each -> (each.locksClaims()
                                        && each.rowRead().flatMap(RowRead::flaw).isEmpty())
                                || each.flaw().isPresent())) {
            return Set.of(Effect.INTERFERES);
        }
        return roles.stream().anyMatch(StatementRole::mayCommit) ? Set.of(Effect.MAY_COMMIT) : Set.of();
    }

    /** Whether a method executes SQL that only its callers show. */
    public boolean runsGivenSql(Member member) {
        return helpers.computeIfAbsent(
                member,
                key -> member.hasBody()
                        && hasItself(member, Effect.DATABASE)
                        && model.statementsIn(member).contains(StatementRole.UNKNOWN));
    }

    /** Returns the statements of a method. One that a helper is given counts for its caller. */
    private Stream<StatementRole> withPassedSql(Member member) {
        Stream<StatementRole> passed = model.links().from(member).stream()
                .filter(link -> runsGivenSql(link.callee()))
                .flatMap(link -> {
                    TypedBody helper = model.graph().body(link.callee());
                    return helper.syntax().calls().stream()
                            .filter(call -> helper.targets(call).isEmpty() && model.usesDatabase(helper, call))
                            .flatMap(call ->
                                    model
                                            .sql()
                                            .of(
                                                    helper,
                                                    call,
                                                    List.of(new Position(
                                                            member, link.call().span())))
                                            .stream());
                })
                .map(ExecutedSql.Sql::role);
        return Stream.concat(
                model.statementsIn(member).stream()
                        .filter(each -> !member.hasBody() || !each.equals(StatementRole.UNKNOWN)),
                passed);
    }

    private Set<Effect> ofEntities(Member member) {
        TypedBody body = model.graph().body(member);
        return body.syntax().calls().stream().anyMatch(call -> model.jobLoads().mayLoad(body, call))
                        || body.syntax().expressions().stream()
                                .anyMatch(each -> model.jobLoads().implicit().navigates(body, each))
                ? Set.of(Effect.LOADS_JOBS)
                : Set.of();
    }

    /** This also evaluates the callers of SQL helpers, so it is kept apart from the other effects of statements. */
    private Set<Effect> ofWrites(Member member) {
        TypedBody body = model.graph().body(member);
        return ofStatements.own(member).contains(Effect.CHECKS_IN_WRITE)
                        || body.syntax().calls().stream().anyMatch(call -> passesCheckedWrite(body, call))
                ? Set.of(Effect.CHECKS_IN_WRITE)
                : Set.of();
    }

    private boolean passesCheckedWrite(TypedBody body, Expression.Call call) {
        if (body.member().isCompiled() || !model.sql().mayNameClaimTable(body.member())) {
            return false;
        }
        boolean passesText = call.arguments().stream()
                .anyMatch(each -> each instanceof Expression.Concatenation
                        || Names.isTextType(body.type(each).name()));
        return passesText
                && body.targetsWithBody(call).stream().anyMatch(each -> has(each, Effect.DATABASE))
                && model.sql().passedTo(body.member(), call.span()).stream()
                        .anyMatch(role -> role.checkedTable().isPresent());
    }

    private boolean isUnseen(Member member) {
        Callee callee = model.callee(member);
        boolean takesClaim = !callee.epochs().isEmpty()
                || callee.parameterTypes().stream()
                        .anyMatch(type -> !type.startsWith("dev.fencing.")
                                && model.types().holdsClaims(StaticType.of(type)));
        return takesClaim
                && !member.isConstructor()
                && (member.hasBody()
                        ? member.isCompiled()
                        : model.graph().subtypes(member.className()).findAny().isEmpty()
                                && !model.sql().declared().isRepository(member.className()));
    }

    private final class Summary {
        private final Function<Member, Set<Effect>> find;
        private final Map<Member, Set<Effect>> own = new HashMap<>();
        private final Fixpoint<Member, Effect> withCallees = new Fixpoint<>(this::withCallees);

        Summary(Function<Member, Set<Effect>> find) {
            this.find = find;
        }

        Set<Effect> own(Member member) {
            return own.computeIfAbsent(member, find);
        }

        private Set<Effect> withCallees(Member member) {
            Set<Effect> all = EnumSet.noneOf(Effect.class);
            all.addAll(own(member));
            model.callees(member).forEach(callee -> all.addAll(withCallees.get(callee)));
            return all;
        }
    }
}
