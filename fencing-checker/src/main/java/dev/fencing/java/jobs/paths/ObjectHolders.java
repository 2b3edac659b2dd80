package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.BeanMethods;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.libraries.BatchSteps;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the expressions that read a field, or that get a bean or an object of some class. */
final class ObjectHolders {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final BeanMethods beans;
    private final Map<String, List<Mention>> reads = new HashMap<>();
    private final Map<String, List<Mention>> ofEnums = new HashMap<>();

    private ObjectHolders(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        this.beans = BeanMethods.of(graph);
    }

    static ObjectHolders of(CallGraph graph) {
        return graph.module().shared(ObjectHolders.class, "", () -> new ObjectHolders(graph));
    }

    /** An enum's constant may also come from outside the code, as a setting or a column does. */
    Stream<Mention> reads(KnownField known) {
        return reads
                .computeIfAbsent(known.qualifiedName(), key -> findReads(known).toList())
                .stream();
    }

    private Stream<Mention> findReads(KnownField known) {
        String owner = known.in().type().qualifiedName();
        boolean isConstant = known.in().isEnum() && module.typeOf(known).equals(owner);
        return Stream.concat(
                byName(known),
                isConstant
                        ? ofEnums
                                .computeIfAbsent(
                                        owner,
                                        key -> injected(StaticType.of(owner), Optional.empty())
                                                .toList())
                                .stream()
                        : Stream.empty());
    }

    Stream<Mention> ofBean(Member bean) {

        return Stream.concat(
                graph.callers(bean).stream().map(site -> new Mention(site.caller(), site.call())),
                injected(new TypeScope(module, bean).result(bean.method()), Optional.of(bean)));
    }

    Stream<Mention> ofClass(String type) {
        return graph.withSubtypes(type)
                .flatMap(each -> Stream.concat(
                        module.mentions()
                                .find(Names.simple(each))
                                .filter(use -> use.at() instanceof Expression.New created
                                        && module.qualified(
                                                        created.type(),
                                                        use.member().in())
                                                .equals(each)),
                        Components.of(graph).contains(each)
                                ? injected(StaticType.of(each), Optional.empty())
                                : Stream.empty()));
    }

    private Stream<Mention> byName(KnownField known) {
        String name = known.field().name();
        Stream<Mention> generatedGetters = Stream.of(name, "get" + Names.capitalize(name))
                .flatMap(module.mentions()::find)
                .filter(use -> use.at() instanceof Expression.Call call
                        && call.arguments().isEmpty()
                        && graph.body(use.member())
                                .field(call)
                                .filter(found -> found.qualifiedName().equals(known.qualifiedName()))
                                .isPresent());
        return Stream.concat(new Usages(module).reads(known), generatedGetters);
    }

    /** Returns the lookups of a type, and the uses of its fields and parameters to which no code gives a value. */
    private Stream<Mention> injected(StaticType type, Optional<Member> bean) {
        List<Mention> found = new ArrayList<>();
        List<String> types = Stream.concat(
                        Stream.of(type.name()),
                        module.withSupertypes(type.name()).stream().filter(each -> !each.startsWith("java.")))
                .map(Names::simple)
                .flatMap(each -> BatchSteps.isWriter(each) ? Stream.of(each, "ItemWriter") : Stream.of(each))
                .distinct()
                .toList();
        Predicate<StaticType> fits = point -> Stream.of(point, point.element())
                .anyMatch(each -> types.contains(Names.simple(each.name()))
                        && (each.element().isVariable()
                                || type.element().isVariable()
                                || each.element().name().equals(type.element().name())));
        Set<String> files = new HashSet<>();
        for (Known in : types.stream()
                .flatMap(each -> module.mentions().filesWith(each).stream())
                .filter(file -> files.add(file.path()))
                .flatMap(file -> Known.in(file).stream())
                .toList()) {
            TypeScope scope = new TypeScope(module, in);
            for (Field field : in.type().fields()) {
                KnownField known = new KnownField(in, field);
                if (field.initializer().isEmpty()
                        && fits.test(scope.resolve(field))
                        && bean.stream().allMatch(each -> beans.mayInject(each, in, field.name(), field.annotations()))
                        && new Usages(module).writes(known).isEmpty()) {
                    byName(known).forEach(found::add);
                }
            }
            for (Method method : in.type().methods()) {
                Member member = new Member(in, method);
                method.parameters().stream()
                        .filter(each -> fits.test(scope.resolve(each))
                                && bean.stream()
                                        .allMatch(one -> beans.mayInject(one, in, each.name(), each.annotations()))
                                && graph.callers(member).isEmpty())
                        .flatMap(each -> graph.body(member).syntax().uses(each).stream())
                        .forEach(use -> found.add(new Mention(member, use)));
            }
        }
        return Stream.concat(
                found.stream(),
                module.mentions()
                        .find(Names.simple(type.name()))
                        .filter(use -> use.at() instanceof Expression.ClassLiteral));
    }
}
