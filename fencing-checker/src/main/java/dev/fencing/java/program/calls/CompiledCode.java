package dev.fencing.java.program.calls;

import dev.fencing.java.program.resolve.CallIndex;
import dev.fencing.java.program.resolve.CompiledPackage;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Method;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Searches the compiled classes of the application: those that share a root package with its sources or entities. */
public final class CompiledCode {
    private final CallGraph graph;
    private final ProgramIndex module;
    private final Set<String> roots;
    private @Nullable List<Member> annotated;
    private @Nullable List<String> repositories;
    private @Nullable List<Member> callersOfOtherRoots;

    CompiledCode(CallGraph graph, Set<String> roots) {
        this.graph = graph;
        this.module = graph.module();
        this.roots = roots;
    }

    /** Returns the compiled classes that extend a type and share its root package. */
    public List<String> subtypes(String type, String beside) {
        return module.classPath().subtypes(type, CallGraph.root(beside));
    }

    /** Returns the methods that may use a method or field of a type, on that type or on one above or below it. */
    public Stream<Member> users(String type, String name) {
        return members(Stream.concat(roots.stream(), Stream.of(CallGraph.root(type)))
                .distinct()
                .flatMap(root -> module.classPath().classesBelow(root).stream())
                .flatMap(each -> each
                        .users(
                                name,
                                owner -> module.isSubtype(owner, type)
                                        || (graph.isApplication(owner)
                                                && !name.equals(BodySyntax.CONSTRUCTOR)
                                                && module.isSubtype(type, owner)))
                        .stream()));
    }

    /** Returns the methods that call a method with such a name, if its class and name pass the second test too. */
    public Stream<Member> calling(Predicate<String> names, BiPredicate<String, String> methods) {
        return members(packages()
                .flatMap(each -> each.usedNames().stream()
                        .filter(names)
                        .flatMap(name -> each.users(name, owner -> methods.test(owner, name)).stream())));
    }

    /** Returns the methods of the classes that have such a string. */
    public Stream<Member> withString(Predicate<String> wanted) {
        return packages().flatMap(each -> each.withString(wanted).stream()).flatMap(this::methods);
    }

    /** Returns the methods of the classes that may have an annotation of this simple name anywhere. */
    public Stream<Member> withAnnotation(String name) {
        return packages()
                .flatMap(each -> each.naming("/" + name + ";").stream())
                .flatMap(this::methods);
    }

    /** Returns the methods of the repository interfaces. */
    public Stream<Member> ofRepositories() {
        return repositories().stream().flatMap(this::methods);
    }

    /** Returns the repository interfaces and their subtypes. */
    public List<String> repositories() {
        if (repositories == null) {
            repositories = withSubtypes(packages()
                            .flatMap(each -> each
                                    .interfacesBelow(parent -> !roots.contains(CallGraph.root(parent))
                                            && new Repositories(module).isWriter(parent))
                                    .stream()))
                    .filter(type -> module.type(type).isEmpty())
                    .toList();
        }
        return repositories;
    }

    /** Returns the methods to which an annotation of Fencing may apply. */
    public List<Member> annotated() {
        if (annotated == null) {
            Set<String> types = packages()
                    .flatMap(each -> each.naming(CompiledPackage.ANNOTATIONS).stream())
                    .collect(Collectors.toCollection(TreeSet::new));
            annotated = withSubtypes(types.stream().flatMap(this::withNested))
                    .flatMap(this::methods)
                    .toList();
        }
        return annotated;
    }

    /**
     * Whether a type is a compiled one of the application that no search finds, so that calls to it must be followed.
     */
    public boolean isInOtherRoot(String type) {
        return !type.startsWith("java.")
                && !roots.contains(CallGraph.root(type))
                && module.type(type).isEmpty()
                && graph.isApplication(type);
    }

    /** Returns the members that call a method of such a type. */
    public List<Member> callersOfOtherRoots() {
        if (callersOfOtherRoots == null) {
            Stream<Member> inSources = CallIndex.of(module)
                    .callingInto(this::extendsOtherRoot, module.classPath()::mayUseFencing)
                    .filter(member -> !CallGraph.isGenerated(member));
            callersOfOtherRoots = Stream.concat(
                            inSources,
                            packages()
                                    .flatMap(each -> each.usingAnnotatedClasses().stream())
                                    .flatMap(this::methods))
                    .filter(member -> graph.body(member).syntax().calls().stream()
                            .filter(call -> call.facts()
                                    .owner()
                                    .or(() -> call.receiver()
                                            .flatMap(each -> each.facts().type()))
                                    .map(this::extendsOtherRoot)
                                    .orElse(true))
                            .flatMap(call -> graph.body(member).targets(call).stream())
                            .anyMatch(callee -> isInOtherRoot(callee.className())))
                    .toList();
        }
        return callersOfOtherRoots;
    }

    private boolean extendsOtherRoot(String type) {
        return module.hasSupertype(type, this::isInOtherRoot);
    }

    /** Returns the methods of a compiled class. */
    public Stream<Member> methods(String type) {
        return members(Stream.of(new CompiledPackage.Methods(type, Set.of())));
    }

    private Stream<String> withNested(String type) {
        return Stream.concat(Stream.of(type), packages().flatMap(each -> each.nested(type).stream()));
    }

    private Stream<String> withSubtypes(Stream<String> types) {
        return types.flatMap(type ->
                        Stream.concat(Stream.of(type), packages().flatMap(each -> each.subtypes(type).stream())))
                .distinct();
    }

    private Stream<CompiledPackage> packages() {
        return roots.stream().flatMap(root -> module.classPath().classesBelow(root).stream());
    }

    /** A class that has source may have a stale class file. */
    private Stream<Member> members(Stream<CompiledPackage.Methods> found) {
        return found.filter(each -> module.type(each.type()).isEmpty())
                .flatMap(each -> (each.names().isEmpty()
                                ? module.signature(each.type()).stream()
                                        .flatMap(in -> in.type().methods().stream())
                                        .map(Method::name)
                                        .distinct()
                                : each.names().stream())
                        .flatMap(name -> graph.declared(each.type(), name).stream()))
                .distinct();
    }
}
