package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.libraries.Exposed;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the tables that a call of Exposed writes. A table that cannot be traced may be any that Exposed maps. */
final class ExposedCalls {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Declarations declarations;
    private final List<Known> tableClasses;

    ExposedCalls(OrmAnalysis orm) {
        this.graph = orm.graph();
        this.module = graph.module();
        this.declarations = orm.declarations();
        this.tableClasses = module.allTypes()
                .filter(in ->
                        in.file().isKotlin() && module.hasSupertype(in.type().qualifiedName(), Exposed::isTable))
                .toList();
    }

    boolean mayBeIn(SourceFile file) {
        return !tableClasses.isEmpty() || (file.isKotlin() && file.text().contains(Exposed.PACKAGE));
    }

    /** A delegated property has a setter even if nothing assigns it, so its write counts where that is called. */
    Stream<FencedTable> written(TypedBody body, Expression.Call call) {
        if (isDelegatedSetter(body.member())) {
            return Stream.empty();
        }
        Stream<Member> setters = call.name().startsWith("set")
                ? body.targets(call).stream().filter(this::isDelegatedSetter)
                : Stream.empty();
        Mention receiver = new Mention(body.member(), body.receiver(call));
        return Stream.concat(
                        targets(body, call, receiver),
                        setters.map(graph::body)
                                .flatMap(setter -> setter.syntax().calls().stream()
                                        .flatMap(each -> targets(setter, each, receiver))))
                .flatMap(target -> tables(target, Collections.newSetFromMap(new IdentityHashMap<>())))
                .distinct();
    }

    private boolean isDelegatedSetter(Member member) {
        return member.method().name().startsWith("set")
                && module.hasSupertype(member.className(), Exposed::isEntity)
                && Trees.find(member.method(), Expression.Select.class)
                        .anyMatch(each -> each.name().equals("$$delegatedProperties"));
    }

    private Stream<Mention> targets(TypedBody body, Expression.Call call, Mention entity) {
        String owner = body.owner(call);
        if (Exposed.writesLink(owner, call.name())) {
            // The last argument of via() is the table or one of its columns.
            return new Usages(module)
                    .definitions(new Mention(body.member(), body.receiver(call)))
                    .map(link -> link.at() instanceof Expression.Call via
                                    && !via.arguments().isEmpty()
                            ? new Mention(
                                    link.member(),
                                    via.arguments().get(via.arguments().size() - 1))
                            : link);
        } else if (module.hasSupertype(owner, type -> Exposed.writesReceiver(type, call.name()))) {
            return Stream.of(entity);
        }
        return module.withSupertypes(owner).stream()
                .flatMap(type -> Exposed.writtenArgument(type, call.name()).stream())
                .limit(1)
                .map(index -> new Mention(
                        body.member(),
                        index < call.arguments().size() ? call.arguments().get(index) : call));
    }

    private Stream<FencedTable> tables(Mention value, Set<Expression> seen) {
        if (!seen.add(value.at())) {
            return Stream.empty();
        }
        TypedBody body = graph.body(value.member());
        String type = body.type(value.at()).name();
        if (module.type(type).isPresent()
                && module.hasSupertype(type, each -> Exposed.isTable(each) || Exposed.isEntity(each))) {
            return graph.withSubtypes(type)
                    .flatMap(each -> module.type(each).stream())
                    .flatMap(in -> ofClass(in, seen));
        }
        List<Expression> parts = parts(body, value.at());
        return parts.isEmpty()
                ? any(seen)
                : parts.stream().flatMap(each -> tables(new Mention(value.member(), each), seen));
    }

    /** Returns the tables of a join, an alias, an array or a choice, or the table of a column. */
    private List<Expression> parts(TypedBody body, Expression value) {
        List<Expression> choices = body.types().alternatives(value).toList();
        if (choices.size() > 1) {
            return choices;
        } else if (value instanceof Expression.Cast cast) {
            return List.of(cast.value());
        } else if (value instanceof Expression.Array array) {
            return array.elements();
        } else if (value instanceof Expression.Select column
                && body.types().named(column.target()).isPresent()) {
            return List.of(column.target());
        } else if (value instanceof Expression.Call call && module.hasSupertype(body.owner(call), Exposed::has)) {
            return Stream.concat(Stream.of(body.receiver(call)), call.arguments().stream())
                    .filter(each -> module.hasSupertype(body.type(each).name(), Exposed::isColumnSet))
                    .toList();
        }
        return body.syntax().initialValue(value).stream().toList();
    }

    /** A table passes its name to its superclass, and an entity's companion passes its table. */
    private Stream<FencedTable> ofClass(Known in, Set<Expression> seen) {
        String type = in.type().qualifiedName();
        if (in.isAbstract()) {
            return Stream.empty();
        } else if (module.hasSupertype(type, Exposed::isTable)) {
            return ofTable(in);
        }
        return module.type(type + ".Companion").or(() -> Optional.of(in)).stream()
                .flatMap(this::superArguments)
                .findFirst()
                .map(table -> tables(table, seen))
                .orElseGet(() -> any(seen));
    }

    private Stream<FencedTable> ofTable(Known in) {
        List<String> names = module.hierarchy(in).stream()
                .flatMap(this::superArguments)
                .findFirst()
                .filter(name -> !Trees.nameOf(name.at()).equals(KotlinLibrary.DEFAULT))
                .map(name -> module.strings(name.at(), name.member().in()))
                .orElse(List.of(""));
        return names.isEmpty()
                ? declarations.fenced().stream()
                : names.stream()
                        .map(name ->
                                name.isEmpty() ? Exposed.defaultName(in.type().name()) : name)
                        .flatMap(name -> declarations.fenced(Names.table(name)).stream());
    }

    private Stream<Mention> superArguments(Known in) {
        return module.methods().of(in, BodySyntax.CONSTRUCTOR).stream()
                .flatMap(constructor -> Trees.find(constructor, Expression.Call.class)
                        .filter(call -> call.name().equals("super"))
                        .flatMap(call -> call.arguments().stream().limit(1))
                        .map(each -> new Mention(new Member(in, constructor), each)));
    }

    private Stream<FencedTable> any(Set<Expression> seen) {
        return tableClasses.isEmpty()
                ? declarations.fenced().stream()
                : tableClasses.stream().flatMap(in -> ofClass(in, seen));
    }
}
