package dev.fencing.java.jobs.entities;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the properties by which the callers of a repository's method sort its query.
 *
 * <pre>{@code
 * jobs.findByStatus(PENDING, PageRequest.of(0, 5, Sort.by("customer.priority")));   // adds an outer join
 * }</pre>
 */
record SortProperties(CallGraph graph) {

    /** Returns the steps of each property's path, or nothing if the sources do not show all of them. */
    Optional<List<String>> passedTo(Member method) {
        List<Parameter> parameters = method.method().parameters();
        Worklist<Mention> pending = Worklist.of(IntStream.range(0, parameters.size())
                .filter(i ->
                        EntityLocking.givesOrder(Names.simple(parameters.get(i).type())))
                .boxed()
                .flatMap(i -> graph.arguments(method, i))
                .toList());
        List<String> properties = new ArrayList<>();
        for (Mention next : pending) {
            TypedBody body = graph.body(next.member());
            if (next.at() instanceof Expression.Text text) {
                properties.addAll(List.of(text.text().text().split("[._]", -1)));
            } else if (next.at() instanceof Expression.Reference getter) {
                properties.add(Names.property(getter.name()));
            } else if (next.at() instanceof Expression.Call call && isOfLibrary(body, call)) {
                // The numbers of a page may come from getters whose types are not known.
                int numbers = body.types().isStatic(call)
                                && Names.simple(body.owner(call)).startsWith("Page")
                        ? 2
                        : 0;
                Stream.concat(
                                call.receiver().filter(any -> !body.types().isStatic(call)).stream(),
                                call.arguments().stream().skip(numbers))
                        .forEach(each -> pending.add(new Mention(next.member(), each)));
            } else if (mayNameProperty(body, next.at())) {
                List<Mention> sources = sources(body, next).toList();
                if (sources.isEmpty()) {
                    return Optional.empty();
                }
                sources.forEach(pending::add);
            }
        }
        return Optional.of(properties);
    }

    /** Whether a call only combines its operands into an order or a page. */
    private static boolean isOfLibrary(TypedBody body, Expression.Call call) {
        boolean isOfOtherClass = body.types().isStatic(call)
                && !Containers.isContainer(body.owner(call))
                && !EntityLocking.givesOrder(Names.simple(body.owner(call)))
                && !body.owner(call).endsWith("Order");
        return body.targets(call).isEmpty()
                && body.field(call).isEmpty()
                && !isOfOtherClass
                && !Names.isTextType(body.type(call).name());
    }

    private static boolean mayNameProperty(TypedBody body, Expression value) {
        String type = body.type(value).name();
        boolean isDirection =
                type.endsWith("Direction") || Set.of("ASC", "DESC").contains(Trees.nameOf(value));
        boolean isLiteral = value instanceof Expression.Value || value instanceof Expression.ClassLiteral;
        return !isDirection && !isLiteral && (Names.isTextType(type) || !Containers.isValue(type));
    }

    private Stream<Mention> sources(TypedBody body, Mention value) {
        Member member = value.member();
        List<Expression> same = value.at() instanceof Expression.New created
                ? created.arguments()
                : body.syntax().sources().operands(value.at());
        Usages usages = new Usages(graph.module());
        if (!same.isEmpty()) {
            return same.stream().map(each -> new Mention(member, each));
        } else if (value.at() instanceof Expression.Call call) {
            return body.targets(call).stream().flatMap(graph::results);
        } else if (body.type(value.at()).isContainer() && !body.syntax().isOnlyUse(value.at())) {
            // Another use may add an order.
            return Stream.empty();
        } else if (body.syntax().variable(value.at()).isPresent()) {
            int position = graph.parameter(value);
            return Stream.concat(
                    usages.definitions(value), position < 0 ? Stream.empty() : graph.arguments(member, position));
        }
        return body.field(value.at()).stream()
                .flatMap(field -> Stream.concat(
                        field.field().initializer().map(each -> new Mention(Member.of(field), each)).stream(),
                        usages.writes(field).stream()));
    }
}
