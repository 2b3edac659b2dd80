package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.Beans;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.stream.Stream;

/** Finds the pools that the sources pass to a library's setter, as in {@code setDataSource(depot)}. */
record PoolSetters(CallGraph graph) {

    private record Pools(List<Mention> values) {}

    /** Returns the pools that the objects of an own class get, such as those of a {@code JdbcDaoSupport}. */
    Stream<Mention> givenTo(String type) {
        return graph.module().shared(Pools.class, type, () -> new Pools(find(type))).values().stream();
    }

    /** Returns what the constructors of an own client pass to that of the library, as in {@code super(depot)}. */
    private Stream<Mention> passedToSuper(String type) {
        if (!Beans.of(graph).isClient(type)) {
            return Stream.empty();
        }
        return graph.module()
                .hierarchyOf(type)
                .flatMap(Known::methods)
                .filter(Member::isConstructor)
                .map(graph::body)
                .flatMap(body -> pools(
                        body.member(),
                        body.syntax().calls().stream()
                                .filter(call -> call.name().equals("super")
                                        && body.targets(call).isEmpty())));
    }

    /** Whether a method sets a pool, and only ever one that it is given. */
    boolean setsOnlyParameters(Member method) {
        List<Mention> pools = pools(method, setters(graph.body(method))).toList();
        return !pools.isEmpty() && pools.stream().allMatch(each -> graph.parameter(each) >= 0);
    }

    private List<Mention> find(String type) {
        Stream<Mention> set = graph.calling(DataSources::setsPool)
                .map(graph::body)
                .flatMap(body -> pools(body.member(), setters(body).filter(call -> mayBeOn(type, body, call))));
        return Stream.concat(set, passedToSuper(type)).toList();
    }

    private boolean mayBeOn(String type, TypedBody body, Expression.Call setter) {
        String owner = Trees.isItself(body.receiver(setter)) ? body.member().className() : body.owner(setter);
        return graph.isApplication(owner) && graph.module().isSubtype(type, owner);
    }

    private static Stream<Expression.Call> setters(TypedBody body) {
        return body.syntax().calls().stream()
                .filter(call ->
                        DataSources.setsPool(call.name()) && body.targets(call).isEmpty());
    }

    private static Stream<Mention> pools(Member member, Stream<Expression.Call> setters) {
        return setters.flatMap(call -> call.arguments().stream()).map(pool -> new Mention(member, pool));
    }
}
