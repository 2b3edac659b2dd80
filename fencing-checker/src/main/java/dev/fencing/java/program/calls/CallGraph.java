package dev.fencing.java.program.calls;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.CallIndex;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MemberPositions;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the members of the application, their callees and their callers. Everything is computed on demand. */
public final class CallGraph {

    public record Site(Member caller, Expression.Call call) {}

    /** The length up to which the first part of a package is taken for a top-level domain. */
    private static final int DOMAIN_LENGTH = 3;

    private static final Set<String> LIBRARY_PACKAGES = Libraries.ALL.packages();

    private final ProgramIndex module;
    private final Set<String> roots = new TreeSet<>();
    private final CompiledCode compiled;
    private final DispatchTables dispatch;
    private final Map<String, List<String>> subtypes = new HashMap<>();
    private final Map<String, Map<String, List<Member>>> dispatched = new HashMap<>();
    private final IdentityHashMap<SourceFile, List<Member>> members = new IdentityHashMap<>();
    private final IdentityHashMap<SourceFile, MemberPositions> positions = new IdentityHashMap<>();
    private final Map<String, Boolean> application = new HashMap<>();
    private final IdentityHashMap<Method, TypedBody> bodies = new IdentityHashMap<>();
    private final Map<String, Map<String, List<Member>>> declared = new HashMap<>();
    private final Map<Map.Entry<String, Callee>, List<Member>> selected = new HashMap<>();
    private final Set<String> searched = new HashSet<>();
    private final Map<Member, List<Site>> callers = new HashMap<>();

    private CallGraph(ProgramIndex module) {
        this.module = module;
        module.files().forEach(file -> roots.add(root(file.packageName() + ".")));
        Entities.of(module).all().forEach(entity -> roots.add(root(entity.className())));
        this.compiled = new CompiledCode(this, roots);
        this.dispatch = new DispatchTables(this);
    }

    public static CallGraph of(ProgramIndex module) {
        return module.shared(CallGraph.class, CallGraph::new);
    }

    public ProgramIndex module() {
        return module;
    }

    /**
     * Whether a type has source, shares a root package with the sources or an entity, or uses Fencing's annotations.
     */
    public boolean isApplication(String type) {
        return application.computeIfAbsent(
                type,
                key -> module.type(type).isPresent()
                        || (!Libraries.ALL.knows(type)
                                && !type.startsWith("dev.fencing.runtime.")
                                && module.signature(type)
                                        .filter(known -> roots.contains(root(type))
                                                || module.mappedType(type).isPresent()
                                                || usesFencing(known.type()))
                                        .isPresent()));
    }

    /** Whether a value of a type may be an object of an entity class. A library's type rules out little. */
    public boolean mayBe(String type, String entity) {
        return isApplication(type) ? module.areRelated(entity, type) : !Containers.isValue(type);
    }

    public CompiledCode compiled() {
        return compiled;
    }

    public DispatchTables dispatch() {
        return dispatch;
    }

    public TypedBody body(Member member) {
        return bodies.computeIfAbsent(member.method(), key -> new TypedBody(this, member));
    }

    /** Returns the members of a file. Each initializer counts as a constructor. */
    public List<Member> members(SourceFile file) {
        return members.computeIfAbsent(
                file,
                key -> module.mentions().members(file).stream()
                        .filter(each -> !isGenerated(each))
                        .toList());
    }

    /** Returns the search for the {@linkplain #members(SourceFile) member} around a position of a file. */
    public MemberPositions positions(SourceFile file) {
        return positions.computeIfAbsent(file, key -> new MemberPositions(members(file)));
    }

    /** Returns the members of all sources. */
    public Stream<Member> members() {
        return module.files().stream().flatMap(file -> members(file).stream());
    }

    /** Returns the members of the sources that may call a method, or create an object of a class, with this name. */
    public Stream<Member> calling(String name) {
        return CallIndex.of(module).calling(name).stream().filter(each -> !isGenerated(each));
    }

    public Stream<Member> calling(Predicate<String> names) {
        return CallIndex.of(module).calling(names).filter(each -> !isGenerated(each));
    }

    /** Whether searches of the sources see a member as it is. javac may have added types to its file since. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isIndexed(Member member) {
        return member.isCompiled()
                ? !compiled.isInOtherRoot(member.className())
                : module.type(member.className())
                        .filter(in -> in.file() == member.in().file())
                        .isPresent();
    }

    /** Returns the methods of this name that a type of the application declares itself. */
    public List<Member> declared(String type, String name) {
        return declared.computeIfAbsent(name, key -> new HashMap<>())
                .computeIfAbsent(
                        type,
                        key -> module.signature(type).filter(in -> isApplication(type)).stream()
                                .flatMap(in -> (module.type(type).isPresent()
                                                ? module.methods().of(in, name).stream()
                                                        .filter(method -> !isGenerated(new Member(in, method)))
                                                : module.classPath().code(type, name).stream())
                                        .map(method -> new Member(in, method)))
                                .toList());
    }

    /** Returns the methods of this name that a type declares or inherits, nearest first. */
    List<Member> inherited(String type, String name) {
        Map<String, List<Member>> byType = dispatched.computeIfAbsent(name, key -> new HashMap<>());
        List<Member> known = byType.get(type);
        if (known == null) {
            known = module.withSupertypes(type).stream()
                    .flatMap(each -> declared(each, name).stream())
                    .toList();
            byType.put(type, known);
        }
        return known;
    }

    /**
     * Returns the methods of the application that stand for a method in a class, and that no other one overrides there.
     */
    public List<Member> selected(String type, Callee method) {
        return selected.computeIfAbsent(Map.entry(type, method), key -> {
            List<Member> all = inherited(type, method.name()).stream()
                    .filter(each -> module.methods().overrides(each, method, type))
                    .toList();
            return all.stream()
                    .filter(each -> all.stream()
                            .noneMatch(other -> !other.className().equals(each.className())
                                    && module.isSubtype(other.className(), each.className())))
                    .toList();
        });
    }

    /** Returns the methods of the application that a method overrides. */
    public Stream<Member> overridden(Member member) {
        return module.withSupertypes(member.className()).stream()
                .skip(1)
                .flatMap(type -> declared(type, member.method().name()).stream())
                .filter(each -> module.methods().overrides(member, each));
    }

    public Stream<Member> withOverridden(Member member) {
        return Stream.concat(Stream.of(member), overridden(member));
    }

    /** Returns the members of the files that contain a text, as candidates for a search of their trees. */
    public Stream<Member> inFilesWith(String text) {
        return module.files().stream()
                .filter(file -> file.text().contains(text))
                .flatMap(file -> members(file).stream());
    }

    /** Returns the compiled implementations of a compiled abstract method. This searches the class path. */
    public Stream<Member> compiledImplementations(Member member) {
        return !member.isCompiled() || member.hasBody()
                ? Stream.empty()
                : compiled.subtypes(member.className(), member.className()).stream()
                        .flatMap(type -> declared(type, member.method().name()).stream())
                        .filter(each -> module.methods().overrides(each, member));
    }

    /** Returns the compiled classes that share the root package of a type. This searches the class path. */
    public List<String> compiledBeside(String type) {
        return compiled.subtypes(Names.OBJECT, type);
    }

    /** Returns the known subtypes of a type of the application. */
    public Stream<String> subtypes(String type) {
        return isApplication(type) ? subtypes.computeIfAbsent(type, this::findSubtypes).stream() : Stream.empty();
    }

    private List<String> findSubtypes(String type) {
        return Stream.concat(
                        module.implementations().named(type).stream(),
                        Entities.of(module).below(type).stream().map(Entity::in))
                .map(each -> each.type().qualifiedName())
                .filter(each -> !each.equals(type) && module.isSubtype(each, type))
                .distinct()
                .toList();
    }

    public Stream<String> withSubtypes(String type) {
        return Stream.concat(Stream.of(type), subtypes(type));
    }

    /** Returns the application's classes among a class and its supertypes. */
    public Stream<Known> applicationTypes(String type) {
        return module.withSupertypes(type).stream()
                .filter(this::isApplication)
                .flatMap(each -> module.signature(each).stream());
    }

    /** Returns the calls in the sources that may reach a member. */
    public List<Site> callers(Member member) {
        String name = member.method().name();
        String word = name.equals(BodySyntax.CONSTRUCTOR) ? member.in().type().name() : name;
        for (Member caller : searched.add(word) ? calling(word).toList() : List.<Member>of()) {
            TypedBody body = body(caller);
            body.syntax().calls().stream()
                    .filter(call -> call.name().equals(name))
                    .forEach(call -> body.targets(call).stream()
                            .filter(target -> !target.equals(caller)
                                    || body.syntax().enclosingClosure(call).isPresent())
                            .forEach(target -> callers.computeIfAbsent(target, key -> new ArrayList<>())
                                    .add(new Site(caller, call))));
        }

        return callers.getOrDefault(member, List.of());
    }

    /** Returns what the callers of a member pass for one of its parameters. */
    public Stream<Mention> arguments(Member member, int position) {
        return callers(member).stream()
                .flatMap(site -> body(site.caller()).operands(site.call(), position, false).stream()
                        .map(argument -> new Mention(site.caller(), argument)));
    }

    /** Returns the position of the parameter of its member that an expression names, or -1. */
    public int parameter(Mention use) {
        return body(use.member())
                .syntax()
                .variable(use.at())
                .map(use.member()::positionOf)
                .orElse(-1);
    }

    /** Returns the expressions that a member returns. */
    public Stream<Mention> results(Member member) {
        return body(member).syntax().results(member.method()).stream().map(result -> new Mention(member, result));
    }

    /** Returns the annotations of a member and of the classes around it, innermost first. */
    public List<Annotation> annotations(Member member) {
        List<Annotation> all = new ArrayList<>(member.method().annotations());
        module.withEnclosing(member.in()).forEach(type -> all.addAll(type.type().annotations()));
        return all;
    }

    /** Returns the simple names of the annotations on a method and on those that it overrides, with their parts. */
    public Stream<String> methodAnnotations(Member member) {
        return inheritedAnnotations(member).map(each -> Names.simple(each.type()));
    }

    /** Returns the annotations of a method and of those that it overrides, with their meta-annotations. */
    public Stream<Annotation> inheritedAnnotations(Member member) {
        return withOverridden(member)
                .flatMap(each -> withMetaAnnotations(each.in(), each.method().annotations()));
    }

    public Stream<Annotation> withMetaAnnotations(Known in, List<Annotation> annotations) {
        return annotations.stream().flatMap(each -> withMetaAnnotations(in, each));
    }

    /** Returns an annotation and, if the application declares it, those that it is composed of. */
    public Stream<Annotation> withMetaAnnotations(Known in, Annotation annotation) {
        String type = module.qualified(annotation.type(), in);
        return Stream.concat(
                Stream.of(annotation),
                module.signature(type).filter(known -> isApplication(type)).stream()
                        .flatMap(known -> known.type().annotations().stream()));
    }

    /** Lombok's methods exist only under javac and have no source. Both front ends go by their names instead. */
    public static boolean isGenerated(Member member) {
        Method method = member.method();
        return member.field().isEmpty()
                && !member.in()
                        .file()
                        .text()
                        .startsWith(
                                method.body().isPresent() ? "}" : ";",
                                method.span().end() - 1);
    }

    private static boolean usesFencing(TypeDeclaration type) {
        return Stream.concat(
                        type.annotations().stream(),
                        type.methods().stream().flatMap(method -> method.annotations().stream()))
                .anyMatch(each -> each.type().startsWith("dev.fencing.annotations."));
    }

    /**
     * Returns {@code com.example} for {@code com.example.shop.Product}, and {@code shop} for {@code shop.web.Form}. A
     * package that a library shares, such as {@code org.apache}, is too wide, so the root is one of its subpackages.
     */
    static String root(String type) {
        int first = type.indexOf('.');
        int end = Math.max(0, first > DOMAIN_LENGTH ? first : Math.max(first, type.indexOf('.', first + 1)));
        while (LIBRARY_PACKAGES.contains(type.substring(0, end)) && type.indexOf('.', end + 1) > 0) {
            end = type.indexOf('.', end + 1);
        }
        return type.substring(0, end);
    }
}
