package dev.fencing.java.survey;

import dev.fencing.java.jobs.entities.SavingCalls;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.VersionedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.survey.ColumnTest;
import dev.fencing.sqlrules.survey.StoredValue;
import dev.fencing.sqlrules.survey.SurveyedStatement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads a run of changes to an entity as one statement, with the values that its setters and methods store. */
final class EntityStatements {
    private static final int DEPTH = 3;

    /** A statement on an entity's table. */
    record Found(Entity entity, SurveyedStatement statement, Span span) {}

    private record Run(
            Entity entity,
            SurveyedStatement.Kind kind,
            Span block,
            Span span,
            Map<String, Supplier<StoredValue>> stores) {}

    private final CallGraph graph;
    private final Entities entities;
    private final JavaValues values;
    private final SourceNames names;

    EntityStatements(CallGraph graph) {
        this.graph = graph;
        this.entities = Entities.of(graph.module());
        this.values = new JavaValues(graph);
        this.names = new SourceNames(graph.module());
    }

    /** An entity's own methods count where they are called. */
    List<Found> in(Member member) {
        if (!member.hasBody() || entities.of(member.className()).isPresent()) {
            return List.of();
        }
        TypedBody body = graph.body(member);
        List<Run> runs = new ArrayList<>();
        for (Expression each : body.syntax().expressions()) {
            Expression code =
                    each instanceof Expression.Reference ? body.syntax().asCall(each) : each;
            changedObject(body, code)
                    .ifPresent(object -> entities.of(body.type(object).name()).ifPresent(entity -> {
                        Map<String, Supplier<StoredValue>> stores =
                                stores(entity, member, code, value -> values.of(member, value), DEPTH);
                        if (!stores.isEmpty()) {
                            SurveyedStatement.Kind kind = kind(body, entity, object);
                            add(runs, new Run(entity, kind, block(body, each), each.span(), stores));
                        }
                    }));
        }
        SourceFile file = member.in().file();
        // A row mapper fills a new object with what is already stored.
        boolean mapsRow = member.method().parameters().stream()
                .anyMatch(each -> Names.simple(each.type()).equals("ResultSet"));
        return runs.stream()
                .filter(run -> !mapsRow || run.kind() != SurveyedStatement.Kind.INSERT)
                .map(run -> new Found(
                        run.entity(),
                        new SurveyedStatement(
                                run.kind(),
                                new SurveyedStatement.Source(
                                        file.path(), run.span().start(), member.sourceName(), file.written(run.span())),
                                run.stores(),
                                run.kind() == SurveyedStatement.Kind.INSERT
                                        ? List.of()
                                        : tests(run.entity(), member, run.span().end(), new HashSet<>(), DEPTH)),
                        run.span()))
                .toList();
    }

    private static Optional<Expression> changedObject(TypedBody body, Expression code) {
        return code instanceof Expression.Call call
                ? Optional.of(body.receiver(call))
                : Trees.changedBy(code)
                        .filter(target -> target instanceof Expression.Select
                                || body.types().ownField(target).isPresent())
                        .map(body::receiver);
    }

    /** A second store to a column begins the next statement, as when a method starts a job and later finishes it. */
    private static void add(List<Run> runs, Run next) {
        Run last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
        if (last != null
                && last.entity().className().equals(next.entity().className())
                && last.kind() == next.kind()
                && last.block().equals(next.block())
                && Collections.disjoint(last.stores().keySet(), next.stores().keySet())) {
            last.stores().putAll(next.stores());
            runs.set(
                    runs.size() - 1,
                    new Run(
                            last.entity(),
                            last.kind(),
                            last.block(),
                            new Span(
                                    last.span().start(),
                                    Math.max(last.span().end(), next.span().end())),
                            last.stores()));
        } else {
            runs.add(next);
        }
    }

    private static Span block(TypedBody body, Expression code) {
        return body.syntax()
                .nodes(Statement.Block.class)
                .map(Statement.Block::span)
                .filter(each -> each.contains(code.span()))
                .max(Comparator.comparingInt(Span::start))
                .orElse(code.span());
    }

    private SurveyedStatement.Kind kind(TypedBody body, Entity entity, Expression object) {
        if (body.syntax()
                .chain(object)
                .anyMatch(each -> each instanceof Expression.New
                        || (each instanceof Expression.Call call
                                && call.receiver()
                                        .flatMap(body.types()::named)
                                        .equals(Optional.of(entity.className()))))) {
            // MyBatis takes a new object for the values of an update.
            return body.syntax()
                            .usesOf(object)
                            .flatMap(use -> body.syntax().consumer(use).stream())
                            .anyMatch(call -> call.name().startsWith("updateBy") && SavingCalls.saves(body, call))
                    ? SurveyedStatement.Kind.ENTITY_CHANGE
                    : SurveyedStatement.Kind.INSERT;
        }
        boolean reloads = body.syntax().chain(object).anyMatch(each -> each instanceof Expression.Call)
                && new DeclaredTransactions(graph).of(body.member()).isPresent();
        return !reloads && new VersionedEntities(graph.module()).isVersioned(entity.className())
                ? SurveyedStatement.Kind.VERSIONED_CHANGE
                : SurveyedStatement.Kind.ENTITY_CHANGE;
    }

    private Map<String, Supplier<StoredValue>> stores(
            Entity entity, Member member, Expression code, Function<Expression, StoredValue> value, int depth) {
        Map<String, Supplier<StoredValue>> found = new LinkedHashMap<>();
        if (!(code instanceof Expression.Call call)) {
            Trees.changedBy(code)
                    .flatMap(target -> names.column(entity, Trees.nameOf(target)))
                    .ifPresent(column -> found.put(
                            column,
                            StoredValue.lazily(() -> code instanceof Expression.Assignment store
                                            && store.operator().equals("=")
                                    ? value.apply(store.value())
                                    : StoredValue.of(StoredValue.Kind.INCREMENT))));
            return found;
        }
        List<Member> targets = graph.body(member).targetsWithBody(call);
        if (targets.isEmpty()
                && call.arguments().size() == 1
                && !graph.body(member).syntax().isReference(call)) {
            // Lombok's setter has no source.
            names.column(entity, Names.property(call.name()))
                    .ifPresent(column -> found.put(
                            column,
                            StoredValue.lazily(
                                    () -> value.apply(call.arguments().get(0)))));
        }
        for (Member callee : depth == 0 ? List.<Member>of() : targets) {
            TypedBody body = graph.body(callee);
            Function<Expression, StoredValue> passed = inner -> {
                int position = graph.parameter(new Mention(callee, inner));
                return position >= 0 && position < call.arguments().size()
                        ? value.apply(call.arguments().get(position))
                        : values.of(callee, inner);
            };
            body.syntax().expressions().stream()
                    .filter(each ->
                            changedObject(body, each).filter(Trees::isItself).isPresent())
                    .forEach(each -> stores(entity, callee, each, passed, depth - 1)
                            .forEach((column, stored) -> found.merge(
                                    column,
                                    stored,
                                    (one, other) -> () -> one.get().or(other.get()))));
        }
        return found;
    }

    /**
     * Returns the tests of an entity that a method makes up to an offset, also in its helpers and the entity's methods.
     */
    private List<ColumnTest> tests(Entity entity, Member member, int end, Set<Member> seen, int depth) {
        List<ColumnTest> found = new ArrayList<>();
        TypedBody body = graph.body(member);
        for (Expression each : body.syntax().expressions()) {
            if (each.span().start() >= end) {
                continue;
            }
            if (each instanceof Expression.Operation test
                    && (test.operator().equals("==") || test.operator().equals("!="))) {
                addTests(entity, body, test.operands(), ColumnTest.Kind.COMPARED, found);
            } else if (each instanceof Expression.Call call) {
                List<Expression> operands = call.arguments().size() == 2
                        ? call.arguments()
                        : Stream.concat(call.receiver().stream(), call.arguments().stream())
                                .toList();
                if (ordersTimes(call)) {
                    addTests(entity, body, operands, ColumnTest.Kind.ORDERED, found);
                } else if (call.name().equals("equals")) {
                    addTests(entity, body, operands, ColumnTest.Kind.COMPARED, found);
                } else {
                    body.targetsWithBody(call).stream()
                            .filter(callee -> depth > 0
                                    && (callee.className().equals(member.className())
                                            || graph.module().isSubtype(entity.className(), callee.className()))
                                    && seen.add(callee))
                            .forEach(callee -> found.addAll(tests(entity, callee, Integer.MAX_VALUE, seen, depth - 1)));
                }
            }
        }
        return found;
    }

    static boolean ordersTimes(Expression.Call call) {
        return Set.of("isBefore", "isAfter", "before", "after").contains(call.name());
    }

    private void addTests(
            Entity entity, TypedBody body, List<Expression> operands, ColumnTest.Kind kind, List<ColumnTest> tests) {
        for (int i = 0; i < 2 && operands.size() == 2; i++) {
            Expression other = operands.get(1 - i);
            body.syntax()
                    .chain(operands.get(i))
                    .flatMap(each -> read(entity, body, each).stream())
                    .findFirst()
                    .ifPresent(column -> tests.add(
                            new ColumnTest(column, kind, StoredValue.lazily(() -> values.of(body.member(), other)))));
        }
    }

    private Optional<String> read(Entity entity, TypedBody body, Expression code) {
        return names.column(
                        entity, code instanceof Expression.Call call ? Names.property(call.name()) : Trees.nameOf(code))
                .filter(any -> !(code instanceof Expression.Name)
                        || body.types().ownField(code).isPresent())
                .filter(any -> graph.module()
                        .isSubtype(
                                entity.className(),
                                body.type(body.receiver(code)).name()));
    }
}
