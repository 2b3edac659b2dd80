package dev.fencing.code.paths;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.entity.Links.Link;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.resolve.Generics;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.StaticType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges the write of a generic method, such as {@code Editor<T>.put}, at the call that supplies the entity type. */
record TypeArguments(CallGraph graph) {

    /** Returns a write as the caller sees it, or nothing if the caller's types rule out its table. */
    Optional<Reach> narrow(Link link, Reach reach) {
        if (!reach.generic()) {
            return Optional.of(reach);
        }
        TypedBody body = graph.body(link.caller());
        Member callee = link.callee();
        List<StaticType> given = Stream.concat(
                        bindings(body.type(body.receiver(link.call())), callee),
                        callee.method().variables().isEmpty()
                                ? Stream.empty()
                                : link.call().arguments().stream().map(body::type))
                .toList();
        if (!mayWrite(given, reach)) {
            return Optional.empty();
        }
        return Optional.of(link.caller().isGeneric() && entities(given).isEmpty() ? reach : reach.specific());
    }

    /** Whether a method may write the table when it is called on an object of some type. */
    boolean mayWrite(StaticType receiver, Member method, Reach reach) {
        return !reach.generic() || mayWrite(bindings(receiver, method).toList(), reach);
    }

    private boolean mayWrite(List<StaticType> given, Reach reach) {
        Entities all = Entities.of(graph.module());
        List<Entity> entities = entities(given);
        return entities.isEmpty()
                || given.stream().map(StaticType::content).anyMatch(each -> each.isVariable() || each.isAny())
                || entities.stream()
                        .flatMap(each -> Stream.concat(each.tables().stream(), all.ofSubclasses(each).stream()))
                        .anyMatch(reach.table().name()::matches);
    }

    private List<Entity> entities(List<StaticType> types) {
        Entities all = Entities.of(graph.module());
        return types.stream()
                .map(StaticType::content)
                .filter(each -> !each.isVariable() && graph.isApplication(each.name()))
                .flatMap(each -> Stream.concat(all.of(each.name()).stream(), all.below(each.name()).stream()))
                .toList();
    }

    private Stream<StaticType> bindings(StaticType receiver, Member method) {
        return new Generics(graph.module()).bindings(receiver, method.in()).values().stream();
    }
}
