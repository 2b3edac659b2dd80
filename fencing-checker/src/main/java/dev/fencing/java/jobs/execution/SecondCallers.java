package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.PlatformClasses;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the signs that a framework calls a method which the sources call too. Such a method is not an entry point, so
 * the accepted path of a request would hide the path of the framework.
 *
 * <pre>{@code
 * class Sync implements CommandLineRunner { public void run(String... args) { … } }
 * @PostMapping void now() { sync.run(); }
 * }</pre>
 */
public record SecondCallers(CallGraph graph) {

    /** Whether a framework is known or likely to call a method. */
    public boolean areLikely(Member member) {
        if (!member.hasBody() || member.isConstructor()) {
            return false;
        }
        return hasCallbackAnnotation(member)
                || implementsLibrary(member, type -> !isOfRepository(member, type))
                || graph.overridden(member).anyMatch(this::redeclaresLibrary)
                || isNamedInAnnotation(member);
    }

    /** Whether there is a weaker sign of that. */
    public boolean arePossible(Member member) {
        if (!member.hasBody() || member.isConstructor()) {
            return false;
        }
        // Most unknown annotations only wrap a call. One may start a call on a method that fits a timer.
        boolean fitsTimer =
                member.method().isVoid() && member.method().parameters().isEmpty();
        return (fitsTimer && EntryPoints.of(graph).hasPossibleTrigger(member))
                || NamedMethods.of(graph).mayBeInvoked(member);
    }

    /**
     * Returns the calls of a repository's inherited writes, if a member overrides another of its methods. One of them
     * may call the other, as {@code saveOrUpdate} calls {@code updateById}.
     */
    public Stream<Mention> throughRepository(Member member) {
        if (!graph.module().hasSupertype(member.className(), Libraries::isRepository) || !overridesLibrary(member)) {
            return Stream.empty();
        }
        return graph.calling(name -> !Libraries.ALL.sinksNamed(name).isEmpty())
                .map(graph::body)
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call -> body.operations(call).stream().anyMatch(Operation::isSink)
                                && body.targetsWithBody(call).isEmpty()
                                && !call.name().equals(member.method().name())
                                && graph.module().areRelated(body.owner(call), member.className())
                                && body.fitsTypeArguments(body.receiver(call)).test(member))
                        .map(call -> new Mention(body.member(), call)));
    }

    /** Whether a method overrides that of a library, with or without {@code @Override}. */
    public boolean overridesLibrary(Member member) {
        return !member.isConstructor()
                && (Links.of(graph).overridesLibrary(member) || implementsLibrary(member, type -> true));
    }

    private boolean hasCallbackAnnotation(Member member) {
        if (graph.methodAnnotations(member)
                .anyMatch(each -> BackgroundWork.isFallback(each) || ManagedEntities.isWriteCallback(each))) {
            return true;
        }
        return Names.hasAnnotation(member.in().type().annotations(), "Aspect"::equals)
                && EntryPoints.of(graph).hasPossibleTrigger(member);
    }

    /** The application calls the methods that a class has from a repository, but not those of its other interfaces. */
    private boolean isOfRepository(Member member, String supertype) {
        return graph.module()
                .hasSupertype(
                        member.className(),
                        each -> Libraries.isRepository(each) && graph.module().isSubtype(each, supertype));
    }

    /** An override is known as one even without {@code @Override}, if its library is in view. */
    private boolean implementsLibrary(Member member, Predicate<String> types) {
        // An interface that extends a library's may declare an overload, such as save(Form) beside save(T).
        boolean mayBeOverload = !member.method().parameters().isEmpty()
                && graph.overridden(member)
                        .flatMap(each -> namesakes(each, types))
                        .findAny()
                        .isPresent();
        return namesakes(member, types).anyMatch(parameters -> !mayBeOverload || mayHave(member, parameters));
    }

    /** If the library is out of view, only {@code @Override} shows that an own supertype repeats its method. */
    private boolean redeclaresLibrary(Member inherited) {
        return Trees.hasAnnotation(inherited.method().annotations(), "Override")
                && graph.overridden(inherited).findAny().isEmpty()
                && !libraryTypes(inherited).allMatch(type -> isOfRepository(inherited, type));
    }

    Stream<String> libraryTypes(Member member) {
        return graph.module().withSupertypes(member.className()).stream()
                .filter(type -> !graph.isApplication(type) && !type.equals(Names.OBJECT));
    }

    /** Returns the erased parameters of each method with the name of a member in its supertypes from libraries. */
    private Stream<List<StaticType>> namesakes(Member member, Predicate<String> types) {
        ProgramIndex module = graph.module();
        String name = member.method().name();
        return libraryTypes(member).filter(types).flatMap(type -> {
            // The JDK is known even without a class path, where the types of java.lang are unqualified.
            List<List<StaticType>> inJdk =
                    PlatformClasses.parameters(type.contains(".") ? type : "java.lang." + type, name);
            if (!inJdk.isEmpty()) {
                return inJdk.stream();
            }
            int count = member.method().parameters().size();
            return module.classPath().methods(type, name, count).stream().map(module.methods()::parameters);
        });
    }

    private boolean mayHave(Member member, List<StaticType> erased) {
        MethodLookup methods = graph.module().methods();
        List<StaticType> own = methods.parameters(methods.callee(member));
        return own.size() == erased.size()
                && IntStream.range(0, own.size()).allMatch(i -> mayBeSame(own.get(i), erased.get(i), member));
    }

    /** Whether the parameter of a member may be that of a library's method, whose type is erased. */
    private boolean mayBeSame(StaticType own, StaticType erased, Member member) {
        ProgramIndex module = graph.module();
        String name = Names.unboxed(own.name());
        if (!own.isKnown() || !erased.isKnown() || name.equals(Names.unboxed(erased.name()))) {
            return true;
        }
        if (!erased.isAny() && !module.isSubtype(own.name(), erased.name())) {
            return false;
        }
        // The library's parameter may be a type variable: Consumer<String> turns accept(Object) into accept(String).
        return own.isVariable()
                || module.withSupertypes(member.className()).stream()
                        .flatMap(type -> module.signature(type).stream())
                        .flatMap(in -> in.type().supertypes().stream())
                        .flatMap(supertype -> supertype.arguments().stream())
                        .anyMatch(argument -> Names.unboxed(argument).equals(name));
    }

    /** Examples are {@code fallbackMethod = "retry"} in its class, and {@code initMethod = "start"} on its bean. */
    private boolean isNamedInAnnotation(Member member) {
        ProgramIndex module = graph.module();
        String name = member.method().name();
        return module.shared(MethodNamers.class, "", this::methodNamers).members().stream()
                .filter(each -> module.areRelated(each.className(), member.className())
                        || module.areRelated(module.resultOf(each), member.className()))
                .flatMap(each -> each.method().annotations().stream())
                .flatMap(annotation -> annotation.values().entrySet().stream())
                .anyMatch(element -> element.getKey().endsWith("Method")
                        && element.getValue() instanceof Expression.Text text
                        && text.text().text().equals(name));
    }

    /** The few members whose annotations may name a method. A search of all files for each name is quadratic. */
    private record MethodNamers(List<Member> members) {}

    private MethodNamers methodNamers() {
        return new MethodNamers(graph.inFilesWith("Method")
                .filter(each -> each.method().annotations().stream()
                        .flatMap(annotation -> annotation.values().keySet().stream())
                        .anyMatch(element -> element.endsWith("Method")))
                .toList());
    }
}
