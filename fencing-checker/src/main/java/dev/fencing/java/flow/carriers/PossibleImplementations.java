package dev.fencing.java.flow.carriers;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.PlatformClasses;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the closures and classes whose code may run when a method of an interface is called on a value. */
record PossibleImplementations(ForeignFlow flow) {

    /**
     * The code behind a value.
     *
     * @param classes with their supertypes
     * @param isComplete whether each definition of the value was found, so that its type did not have to decide
     */
    record Found(Set<SearchPlace> closures, Set<String> classes, boolean isComplete) {}

    Found of(SearchPlace value) {
        Set<SearchPlace> closures = new LinkedHashSet<>();
        Set<String> classes = new LinkedHashSet<>();
        StaticType type = typeOf(value);
        if (!Lambdas.isClosure(value.at())
                && (Containers.isValue(type.name())
                        || (Containers.isSynchronous(type.name()) && !(value.at() instanceof Expression.Call)))) {
            return new Found(closures, classes, false);
        }
        boolean isComplete = true;
        boolean isResult = false;
        Worklist<SearchPlace> pending = Worklist.of(List.of(value));
        for (SearchPlace next : pending) {
            if (Lambdas.isClosure(next.at()) || isLocalClass(next)) {
                closures.add(next);
            }
            // In factory.get().accept(job), the closure behind the factory only makes the one that is called.
            isResult |= next.at() instanceof Expression.Call call
                    && Lambdas.of(flow.module).isInvocation(next.frame().types(), call);
            if (isResult && Lambdas.isClosure(next.at())) {
                next.frame().syntax().results(next.at()).stream().map(next::to).forEach(pending::add);
            }
            if (next.at() instanceof Expression.New && !next.type().isContainer()) {
                classes.addAll(flow.module.withSupertypes(next.frame().body().owner(next.call())));
            } else if (!Lambdas.isClosure(next.at())
                    && !Containers.isValue(next.type().name())) {
                List<SearchPlace> earlier = new BackwardSteps(flow).of(next);
                isComplete &= !earlier.isEmpty() || isEmpty(next);
                Stream.concat(earlier.stream(), contents(next)).forEach(pending::add);
            }
        }
        isComplete &= !closures.isEmpty() || !classes.isEmpty();
        if (!isComplete && type.isKnown() && !type.isAny()) {
            classes.addAll(flow.module.withSupertypes(type.name()));
            flow.module
                    .implementations()
                    .named(type.name())
                    .forEach(each -> classes.addAll(
                            flow.module.withSupertypes(each.type().qualifiedName())));
            Lambdas.of(flow.module).escaping(type.name()).stream()
                    .map(flow.frames::open)
                    .forEach(closures::add);
            localSubclasses(type.name()).forEach(closures::add);
        }
        return new Found(closures, classes, isComplete);
    }

    Stream<SearchPlace> localSubclasses(String type) {
        return flow.module.implementations().localUses(type).map(flow.frames::open);
    }

    /** Returns the methods of a class that may override those of a library, such as {@code run}. */
    Stream<Member> calledByLibrary(String type) {
        List<String> hierarchy = flow.module.withSupertypes(type);
        if (libraryTypes(type).findAny().isEmpty()) {
            return Stream.empty();
        }
        return hierarchy.stream()
                .flatMap(each -> flow.module.type(each).stream())
                .flatMap(Known::methods)
                .filter(member ->
                        member.hasBody() && libraryTypes(type).anyMatch(library -> mayOverride(member, library)));
    }

    /** Returns the expressions that may stand for the result of such a method: {@code new Finder()} for a supplier. */
    Stream<SearchPlace> callsThroughLibrary(Member member) {
        List<String> overridden = libraryTypes(member.className())

                // The value analysis judges the result of a row mapper at each query.
                .filter(each -> each.startsWith("java.") && mayOverride(member, each))
                .toList();
        if (overridden.isEmpty()) {
            return Stream.empty();
        }
        flow.holders.add(member.className());
        Stream<SearchPlace> made = flow.module
                .mentions()
                .find(member.in().type().name())
                .filter(use -> use.at() instanceof Expression.New)
                .map(flow.frames::open)
                .filter(each -> each.type().name().equals(member.className()));
        Stream<SearchPlace> called = flow.module
                .mentions()
                .find(member.method().name())
                .filter(use -> use.at() instanceof Expression.Call)
                .map(flow.frames::open)
                .filter(each -> overridden.contains(each.receiver().type().name())
                        && of(each.receiver()).classes().contains(member.className()));
        return Stream.concat(made, called);
    }

    /** The methods {@code valueOf} and {@code values()} of an enum have no declaration. */
    private StaticType typeOf(SearchPlace value) {
        if (value.type().isKnown()) {
            return value.type();
        }
        return value.frame()
                .syntax()
                .ingredients(value.at())
                .flatMap(each -> value.frame().types().named(each).stream())
                .filter(name -> flow.module.type(name).filter(Known::isEnum).isPresent())
                .sorted()
                .findFirst()
                .map(StaticType::of)
                .orElse(value.type());
    }

    private Stream<String> libraryTypes(String type) {
        return flow.module.withSupertypes(type).stream()
                .filter(each -> flow.module.type(each).isEmpty() && !each.equals(Names.OBJECT));
    }

    private boolean mayOverride(Member member, String library) {
        Method method = member.method();
        boolean isProtected = SourceText.hasModifier(member.in().file(), method.span(), "protected");
        return !method.isPrivate()
                && !member.isConstructor()
                && PlatformClasses.instanceMethods(library)
                        .map(names -> isProtected || names.contains(method.name()))
                        .orElse(true);
    }

    private static boolean isLocalClass(SearchPlace place) {
        return place.at() instanceof Expression.New made
                && place.frame().syntax().localType(made.type()).isPresent();
    }

    private static boolean isEmpty(SearchPlace end) {
        return end.at() instanceof Expression.New
                || end.at() instanceof Expression.Array
                || end.at() instanceof Expression.Value;
    }

    /** Returns what is put into a container, or composed with a function. */
    private Stream<SearchPlace> contents(SearchPlace value) {
        if (value.at() instanceof Expression.Array array) {
            return array.elements().stream().map(value::to);
        } else if (value.at() instanceof Expression.New
                || Containers.composesFunctions(Trees.methodOf(value.at()))
                || Containers.hasFallback(Trees.methodOf(value.at()))) {
            return value.arguments();
        } else if (!value.type().isContainer()) {
            return Stream.empty();
        }
        BodySyntax syntax = value.frame().syntax();
        return Stream.concat(
                        syntax.usesOf(value.at()).map(value::to),
                        value.field().stream().flatMap(new BackwardSteps(flow)::reads))
                .flatMap(use -> use.frame().syntax().parent(use.at()).map(use::to).stream())
                .filter(call -> Containers.keepsArgument(Trees.methodOf(call.at())))
                .flatMap(SearchPlace::arguments);
    }
}
