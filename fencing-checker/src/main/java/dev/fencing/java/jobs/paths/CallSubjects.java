package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Conventions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Cascade;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the tables that a call is about, from the types and strings that it and its receiver were given. */
final class CallSubjects {

    /** A table, and the entity through which the code refers to it, if there is one. */
    record Subject(TableName table, Optional<Entity> entity) {}

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final ProgramIndex module;
    private final Map<String, List<Subject>> classes = new HashMap<>();

    CallSubjects(OrmAnalysis orm) {
        this.orm = orm;
        this.graph = orm.graph();
        this.module = graph.module();
    }

    /**
     * Returns the subjects of a call's arguments or, if they have none, the first ones of its statement. What a builder
     * is given later are columns and values.
     */
    List<Subject> of(Mention call) {
        Set<Expression> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Subject> own = ofArguments(call, seen);
        if (own.stream().anyMatch(each -> each.entity().isPresent() || isFenced(each.table()))) {
            return own;
        }
        List<Subject> first = ofStatement(call, seen);
        return first.isEmpty() ? own : first;
    }

    /** Returns the expressions that build and configure the object on which a call is made, in that order. */
    List<Mention> steps(Mention value) {
        Deque<Mention> steps = new ArrayDeque<>();
        Set<Expression> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Optional<Mention> next = Optional.of(value);
                next.isPresent() && seen.add(next.get().at()); ) {
            Mention step = next.get();
            TypedBody body = graph.body(step.member());
            boolean isRow = !steps.isEmpty() && isRow(body.type(step.at()));
            // The query that has loaded a row says nothing about what is done with it.
            if (isRow) {
                steps.push(new Mention(
                        step.member(),
                        new Expression.ClassLiteral(
                                new Span(0, 0), body.type(step.at()).content().name())));
                break;
            }
            steps.push(step);
            body.syntax()
                    .usesOf(step.at())
                    .flatMap(use -> body.syntax().calledOn(use).stream())
                    .filter(call -> call.name().startsWith("set"))
                    .forEach(call -> steps.add(new Mention(step.member(), call)));
            next = step.at() instanceof Expression.Call call
                    ? Optional.of(new Mention(step.member(), body.receiver(call)))
                    : step.at() instanceof Expression.Assignment assignment
                            ? Optional.of(new Mention(step.member(), assignment.value()))
                            : new Usages(module)
                                    .definitions(step)
                                    .findFirst()
                                    // The elements that a callback receives come from the receiver of its call.
                                    .or(() -> body.syntax()
                                            .inputOf(step.at())
                                            .filter(any -> body.type(step.at()).isAny())
                                            .flatMap(body.syntax()::consumer)
                                            .map(each -> new Mention(step.member(), body.receiver(each))));
        }
        return List.copyOf(steps);
    }

    /** Returns the fenced tables that a method reaches if it writes a subject, with those of its cascades. */
    Stream<FencedTable> written(Subject subject, String method) {
        return Stream.concat(
                orm.declarations().fenced(subject.table()).stream(),
                subject.entity().filter(Entity::tracked).stream()
                        .flatMap(each -> orm.entities().cascaded(each, Cascade.of(method)).stream()));
    }

    /** Whether the values of a type are rows, or collections of rows. */
    boolean isRow(StaticType type) {
        StaticType row = type.name().endsWith("Query") ? type : type.content();
        return !ofClass(row.name()).isEmpty();
    }

    /**
     * Returns the subjects of a class, of its type arguments, or of those that it gives to its supertypes and
     * annotations.
     */
    List<Subject> ofType(StaticType type) {
        List<Subject> own = Stream.concat(
                        ofClass(type.name()).stream(), type.arguments().stream().flatMap(each -> ofType(each).stream()))
                .toList();
        return !own.isEmpty() || !graph.isApplication(type.name())
                ? own
                : graph.applicationTypes(type.name())
                        .flatMap(in -> Stream.concat(
                                        in.type().supertypes().stream().flatMap(each -> each.arguments().stream()),
                                        in.type().annotations().stream()
                                                .flatMap(each -> Trees.find(each, Expression.ClassLiteral.class))
                                                .map(Expression.ClassLiteral::type))
                                .flatMap(each -> ofClass(module.qualified(each, in)).stream()))
                        .toList();
    }

    /** Returns the tables whose rows the objects of a class are. */
    List<Subject> ofClass(String type) {
        return classes.computeIfAbsent(
                type,
                key -> !graph.isApplication(type)
                        ? List.of()
                        : Entities.of(module)
                                .ofRows(type)
                                .map(entity -> tables(entity).stream()
                                        .map(table -> new Subject(table, Optional.of(entity)))
                                        .toList())
                                .orElse(List.of()));
    }

    /**
     * An unknown library takes the name from an annotation, from the constructor of its base class, or from the class.
     */
    private List<TableName> tables(Entity entity) {
        Known in = entity.in();
        if (Entities.of(module).of(in.type().qualifiedName()).isPresent()
                && !entity.tables().isEmpty()) {
            return entity.tables();
        }
        List<Annotation> mappings = in.type().annotations().stream()
                .filter(each -> Conventions.mayMapClass(Names.simple(each.type())))
                .toList();
        List<TableName> annotated = mappings.stream()
                .flatMap(each -> each.values().values().stream())
                .flatMap(each -> named(each, in))
                .toList();
        Stream<TableName> passed = module.methods().of(in, BodySyntax.CONSTRUCTOR).stream()
                .filter(any -> !in.type().supertypes().isEmpty())
                .flatMap(each -> Trees.find(each, Expression.Call.class))
                .filter(call -> call.name().equals("super"))
                .flatMap(call -> call.arguments().stream())
                .filter(Expression.Text.class::isInstance)
                .flatMap(each -> named(each, in));
        return !annotated.isEmpty()
                ? annotated
                : Stream.concat(passed, entity.tables().stream())
                        .filter(table -> !mappings.isEmpty() || isFenced(table))
                        .toList();
    }

    private List<Subject> ofStatement(Mention value, Set<Expression> seen) {
        BodySyntax syntax = graph.body(value.member()).syntax();
        Expression last =
                syntax.calledOn(value.at()).<Expression>map(syntax::lastOfChain).orElse(value.at());
        List<Subject> named = List.of();
        for (Mention step : Stream.concat(steps(value).stream(), steps(new Mention(value.member(), last)).stream())
                .toList()) {
            List<Subject> found = Stream.concat(
                            ofArguments(step, seen).stream(),
                            ofType(graph.body(step.member()).type(step.at())).stream())
                    .toList();
            if (found.stream().anyMatch(each -> each.entity().isPresent())) {
                return Stream.concat(
                                named.stream(),
                                found.stream().filter(each -> each.entity().isPresent()))
                        .toList();
            }
            named = named.isEmpty() ? found : named;
        }
        return named;
    }

    private List<Subject> ofArguments(Mention step, Set<Expression> seen) {
        TypedBody body = graph.body(step.member());
        if (!(step.at() instanceof Expression.Call || step.at() instanceof Expression.New) || !seen.add(step.at())) {
            return List.of();
        }
        List<Subject> found = new ArrayList<>();
        List<Subject> nested = new ArrayList<>();
        for (Expression argument : body.syntax().asCall(step.at()).arguments().stream()
                .flatMap(body.types()::alternatives)
                .toList()) {
            StaticType type = body.type(argument);
            if (Names.isTextType(type.name())) {
                // A string after a row or statement names a column, as in upsert(Row.of("account"), "id").
                found.addAll(found.isEmpty() ? nested : List.of());
                named(
                                body.syntax().initialValue(argument).orElse(argument),
                                step.member().in())
                        .forEach(table -> found.add(new Subject(table, Optional.empty())));
            } else if (!found.addAll(ofType(type))
                    && !Containers.isValue(type.name())
                    && !graph.isApplication(type.content().name())) {
                // As in insert(Row.of("account").set(...)).
                nested.addAll(ofStatement(new Mention(step.member(), argument), seen));
            }
        }
        return !found.isEmpty() ? found : !nested.isEmpty() ? nested : ofFactory(step, seen);
    }

    /** Returns the subjects of a library's object that a method of the application builds and returns. */
    private List<Subject> ofFactory(Mention call, Set<Expression> seen) {
        TypedBody body = graph.body(call.member());
        String type = body.type(call.at()).name();
        if (module.signature(type).isEmpty() || graph.isApplication(type) || Containers.isContainer(type)) {
            return List.of();
        }
        return body.targets(body.syntax().asCall(call.at())).stream()
                .flatMap(graph::results)
                .flatMap(result -> ofStatement(result, seen).stream())
                .toList();
    }

    private Stream<TableName> named(Expression text, Known in) {
        return text instanceof Expression.Call
                ? Stream.empty()
                : module.strings(text, in).stream().flatMap(name -> TableName.parse(name).stream());
    }

    private boolean isFenced(TableName table) {
        return orm.declarations().fenced(table).isPresent();
    }
}
