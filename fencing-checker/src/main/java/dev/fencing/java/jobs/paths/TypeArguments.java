package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.entities.NewChildren;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.LinkOrigins;
import dev.fencing.java.jobs.execution.LinkOrigins.Origin;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Links.Link;
import dev.fencing.java.jobs.execution.PathReceivers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Generics;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Substitutes the types at a call for those of a write in generic code, such as {@code Store<T>.remove(T row)}. The
 * write then disappears, becomes that of a known entity, or depends on the next caller.
 */
final class TypeArguments {

    private record ClassVariable(StaticType receiver, String name) {}

    /** This only decides where a write is reported, never whether it is. */
    private static final int MANY_IMPLEMENTATIONS = 10;

    private final Map<LinkOrigins, Boolean> plugIns = new HashMap<>();
    private final Map<ClassVariable, List<StaticType>> ofClasses = new HashMap<>();
    private final Map<String, List<StaticType>> ofHeirs = new HashMap<>();
    private final CallGraph graph;
    private final ProgramIndex module;
    private final IdentityHashMap<Link, Map<String, List<StaticType>>> ofReceivers = new IdentityHashMap<>();
    private final Generics generics;
    private final WrittenObjects objects;
    private final NewChildren children;

    TypeArguments(OrmAnalysis orm) {
        this.graph = orm.graph();
        this.module = graph.module();
        this.generics = new Generics(module);
        this.objects = new WrittenObjects(graph);
        this.children = orm.children();
    }

    /** Returns a write as the caller sees it, or nothing if the caller's types rule it out. */
    Optional<Reach> narrow(Link link, Reach below) {
        return new PathReceivers(graph)
                .narrow(link, below.receiver())
                .map(below::on)
                .flatMap(reach -> reach.open()
                        .or(() -> ofOverride(link))
                        .map(open -> substitute(link, reach, open))
                        .orElse(Optional.of(reach)));
    }

    /** Generic code has a write for each table, and the receiver's type alone rules out nearly all of them. */
    boolean isOfOtherEntity(Link link, OpenType open) {
        List<StaticType> bound = ofReceivers
                .computeIfAbsent(link, key -> new HashMap<>())
                .computeIfAbsent(open.variable(), variable -> {
                    TypedBody body = graph.body(link.caller());
                    return body.targets(link.call()).contains(link.callee()) ? ofReceiver(link, variable) : List.of();
                });
        return fitting(open.entities(), bound).isEmpty();
    }

    /** Whether a method may make a write when it is called on an object of some class. */
    boolean mayWrite(Known receiver, Reach reach) {
        return reach.open()
                .map(open -> !fitting(
                                open.entities(),
                                ofClass(StaticType.of(receiver.type().qualifiedName()), open.variable()))
                        .isEmpty())
                .orElse(true);
    }

    /** Whether a method is only called through a type with so many implementations that it is a plug-in interface. */
    boolean isOneOfMany(Member member) {
        List<LinkOrigins> origins = Links.of(graph).origins(member);
        return !origins.isEmpty()
                && origins.stream()
                        .allMatch(each -> plugIns.computeIfAbsent(
                                each, key -> each.all().stream().allMatch(this::callsPlugIn)));
    }

    private boolean callsPlugIn(Origin origin) {
        TypedBody body = graph.body(origin.caller());
        return !Trees.isItself(body.receiver(origin.call()))
                && body.targets(origin.call()).stream()
                                .map(Member::className)
                                .distinct()
                                .limit(MANY_IMPLEMENTATIONS + 1)
                                .count()
                        > MANY_IMPLEMENTATIONS;
    }

    /** A call on a {@code Store<T>} reaches an override in a {@code Store<Parcel>} only if {@code T} is a parcel. */
    private Optional<OpenType> ofOverride(Link link) {
        TypedBody body = graph.body(link.caller());
        Member callee = link.callee();
        String receiver = body.type(body.receiver(link.call())).name();
        if (receiver.equals(callee.className()) || !body.targets(link.call()).contains(callee)) {
            return Optional.empty();
        }
        List<String> parameters = module.methods().callee(callee).parameterTypes();
        return module.signature(receiver).stream()
                .flatMap(in -> generics.bindings(StaticType.of(callee.className()), in).entrySet().stream())
                .filter(each -> !each.getValue().isVariable()
                        && Entities.of(module).of(each.getValue().name()).isPresent())
                .min(Map.Entry.comparingByKey())
                .map(each -> new OpenType(
                        List.of(each.getValue().name()),
                        each.getKey(),
                        IntStream.range(0, parameters.size())
                                .filter(i ->
                                        parameters.get(i).equals(each.getValue().name())
                                                && takesVariable(link, i, each.getKey()))
                                .findFirst(),
                        false,
                        false));
    }

    private boolean takesVariable(Link link, int position, String variable) {
        return graph.overridden(link.callee())
                .anyMatch(each -> declared(each, position).variable().equals(variable));
    }

    private Optional<Reach> substitute(Link link, Reach reach, OpenType open) {
        TypedBody body = graph.body(link.caller());
        boolean isCall = body.targets(link.call()).contains(link.callee())
                || link.callee().isCompiled();
        List<StaticType> bound = !isCall
                ? List.of()
                : open.variable().startsWith("#") ? ofMethod(link, open.variable()) : ofReceiver(link, open.variable());
        List<Expression> arguments = isCall ? arguments(link, open.parameter()) : List.of();
        List<StaticType> passed =
                arguments.stream().flatMap(each -> classes(body, each)).toList();
        String variable = variable(link.caller(), bound)
                .or(() -> variable(link.caller(), passed))
                .orElse("");
        List<String> entities = fitting(
                        fitting(fitting(open.entities(), bound), passed),
                        ofHeirs.computeIfAbsent(variable, this::ofSubclasses))
                .stream()
                .filter(entity -> !open.ofChildren()
                        || arguments.isEmpty()
                        || arguments.stream()
                                .anyMatch(each -> children.mayHave(link.caller(), each, entity, reach.table())))
                .toList();
        if (entities.isEmpty()) {
            return Optional.empty();
        } else if (Stream.concat(bound.stream(), passed.stream())
                .anyMatch(each -> !each.isVariable() && objects.isOneOf(each.name(), entities))) {
            return Optional.of(reach.of(Optional.empty()));
        }
        OptionalInt parameter = arguments.size() == 1 ? objects.parameter(body, arguments.get(0)) : OptionalInt.empty();
        return Optional.of(reach.of(
                Optional.of(new OpenType(entities, variable, parameter, open.ofChildren(), open.unchecked()))));
    }

    /** Returns the classes of an argument or of its elements, which are several for {@code flag ? note : account}. */
    private Stream<StaticType> classes(TypedBody body, Expression argument) {
        return Stream.concat(
                Stream.of(body.type(argument).content()),
                body.types().otherTypes(argument).stream().filter(each -> graph.isApplication(each.name())));
    }

    private List<Expression> arguments(Link link, OptionalInt parameter) {
        TypedBody body = graph.body(link.caller());
        List<Parameter> declared = link.callee().method().parameters();
        // A method reference shows only the first of the arguments that it is given.
        return parameter.isEmpty() || (body.syntax().isReference(link.call()) && declared.size() > 1)
                ? List.of()
                : body.operands(
                        link.call(),
                        parameter.getAsInt(),
                        declared.get(parameter.getAsInt()).many());
    }

    /**
     * The receiver has several types in a loop over {@code List.of(memos, invoices)}. One unknown type rules out
     * nothing.
     */
    private List<StaticType> ofReceiver(Link link, String variable) {
        TypedBody body = graph.body(link.caller());
        Expression receiver = body.receiver(link.call());
        StaticType inferred = body.type(receiver);
        List<StaticType> first = ofClass(inferred, variable);
        if (first.isEmpty()) {
            return first;
        }
        List<List<StaticType>> all = Stream.concat(
                        Stream.of(inferred),
                        body.types()
                                .alternatives(receiver)
                                .map(each -> body.type(each).content())
                                .filter(each -> graph.isApplication(each.name())))
                .distinct()
                .map(each -> ofClass(each, variable))
                .toList();
        return all.stream().anyMatch(List::isEmpty)
                ? List.of()
                : all.stream().flatMap(List::stream).distinct().toList();
    }

    /** Returns what the variable of a class may stand for in an object of some type; nothing if that is not known. */
    private List<StaticType> ofClass(StaticType receiver, String variable) {
        return ofClasses.computeIfAbsent(new ClassVariable(receiver, variable), key -> findOfClass(receiver, variable));
    }

    private List<StaticType> findOfClass(StaticType receiver, String variable) {
        Optional<Known> owner = variable.indexOf('#') > 0
                ? module.signature(variable.substring(0, variable.indexOf('#')))
                : Optional.empty();
        if (owner.isEmpty() || !receiver.isKnown()) {
            return List.of();
        }
        String name = owner.get().type().qualifiedName();
        return generics.argument(receiver, owner.get(), variable)
                .map(List::of)
                .orElseGet(() ->
                        // An interface without type arguments, as in class Parcels extends Store<Parcel> implements
                        // ParcelStore.
                        graph.subtypes(name)
                                .filter(heir -> module.isSubtype(heir, receiver.name())
                                        && !module.isSubtype(receiver.name(), name)
                                        && !module.isSubtype(name, receiver.name()))
                                .map(heir -> generics.argument(StaticType.of(heir), owner.get(), variable)
                                        .orElse(StaticType.ANY))
                                .toList());
    }

    /** Returns what the arguments of a call supply for the variable of a method; nothing if that is not known. */
    private List<StaticType> ofMethod(Link link, String variable) {
        TypedBody body = graph.body(link.caller());
        List<StaticType> found = new ArrayList<>();
        for (int i = 0; i < link.callee().method().parameters().size(); i++) {
            StaticType declared = declared(link.callee(), i);
            for (Expression argument : arguments(link, OptionalInt.of(i))) {
                Map<String, StaticType> bindings = new HashMap<>();
                StaticType given = body.type(argument);
                Generics.infer(
                        declared,
                        generics.supertype(given, declared.name()::equals)
                                .filter(any -> !declared.isVariable())
                                .orElse(given),
                        bindings);
                if (declared.content().variable().equals(variable)) {
                    classes(body, argument).forEach(found::add);
                } else if (bindings.containsKey(variable)) {
                    found.add(bindings.get(variable));
                }
            }
        }
        return found;
    }

    /** Only its subclasses give the variable of an abstract class a value. */
    private List<StaticType> ofSubclasses(String variable) {
        return module.type(variable.split("#", -1)[0]).filter(Known::isAbstract).stream()
                .flatMap(
                        in -> generics.possibleTypes(new StaticType(Names.OBJECT, List.of(), variable, false)).stream())
                .map(StaticType::of)
                .toList();
    }

    private StaticType declared(Member method, int position) {
        Parameter parameter = method.method().parameters().get(position);
        return new TypeScope(module, method).resolve(parameter);
    }

    private static Optional<String> variable(Member member, List<StaticType> types) {
        List<String> variables = types.stream()
                .map(each -> WrittenObjects.ownVariable(member, each))
                .distinct()
                .toList();
        return variables.size() == 1 && !variables.get(0).isEmpty() ? Optional.of(variables.get(0)) : Optional.empty();
    }

    /** Returns the entities that an object of one of these types may be; all of them if no type is given. */
    private List<String> fitting(List<String> entities, List<StaticType> types) {
        return entities.stream()
                .filter(entity -> types.isEmpty() || types.stream().anyMatch(type -> graph.mayBe(type.name(), entity)))
                .toList();
    }
}
