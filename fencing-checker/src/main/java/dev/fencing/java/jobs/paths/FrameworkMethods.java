package dev.fencing.java.jobs.paths;

import dev.fencing.java.flow.models.mybatis.MapperInterfaces;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.paths.CallSubjects.Subject;
import dev.fencing.java.libraries.Conventions;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.libraries.SqlAnnotations;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.DatabaseTypes;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.classify.SqlShapes;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the tables that a method of the application may write if it has no body, and a framework implements it. */
final class FrameworkMethods {

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final ProgramIndex module;
    private final Set<String> statements;
    private final CallSubjects subjects;
    private final WriteSigns signs;
    private final DatabaseTypes databases;
    private final boolean hasClassPath;

    /** {@code statements} holds the ids of the statements in mapper files. */
    FrameworkMethods(OrmAnalysis orm, Set<String> statements, CallSubjects subjects, WriteSigns signs) {
        this.orm = orm;
        this.graph = orm.graph();
        this.module = graph.module();
        this.statements = statements;
        this.subjects = subjects;
        this.signs = signs;
        this.databases = DatabaseTypes.of(module);
        this.hasClassPath = module.classPath().exists(Names.OBJECT);
    }

    /** Returns the names that such methods may have. */
    Set<String> names() {
        return module.allTypes()
                .filter(in -> in.isInterface() && isDecorated(in))
                .flatMap(in -> module.hierarchy(in).stream()
                        .flatMap(Known::methods)
                        .filter(each -> !Conventions.isPassive(each.method().name())
                                && !isDeclared(each, in.type().qualifiedName())))
                .map(each -> each.method().name())
                .collect(Collectors.toSet());
    }

    /**
     * Whether the compiler has found a call's method in the type of its receiver, and no library has a part in that
     * type or could implement the method. Most calls on interfaces are such, and need not be resolved.
     */
    boolean isPlain(Expression call, String type) {
        String name = Trees.methodOf(call);
        return call.facts()
                        .owner()
                        .filter(module.withSupertypes(type)::contains)
                        .isPresent()
                && module.shared(Boolean.class, "plain " + type + "." + name, () -> !involvesLibrary(type, name));
    }

    private boolean involvesLibrary(String type, String name) {
        List<String> hierarchy = module.withSupertypes(type);
        List<Member> methods = hierarchy.stream()
                .flatMap(each -> module.signature(each).stream())
                .flatMap(in -> module.methods().of(in, name).stream().map(method -> new Member(in, method)))
                .toList();
        return hierarchy.stream()
                        .anyMatch(each -> isOfLibrary(each) || graph.compiled().isInOtherRoot(each))
                || withSubtypes(type)
                        .filter(each -> mayLeave(each, name))
                        .anyMatch(each ->
                                libraryTypes(each, name, methods).findAny().isPresent());
    }

    /**
     * The receiver may be any interface below its type, as with {@code JpaAccounts extends AccountPort, JpaRepository}.
     */
    Stream<Subject> written(TypedBody body, Expression.Call call, List<Member> targets) {
        Member declared = targets.get(0);
        if (declared.hasBody()
                || graph.methodAnnotations(declared)
                        .map(each -> each.toLowerCase(Locale.ROOT))
                        .anyMatch(QueryResults::isQuery)
                || !(signs.mayWrite(body, call, "")
                        || targets.stream().flatMap(graph::methodAnnotations).anyMatch(signs::namesWrite))) {
            return Stream.empty();
        }
        StaticType receiver = body.type(body.receiver(call));
        List<Subject> given = receiver.arguments().stream()
                .flatMap(each -> subjects.ofType(each).stream())
                .toList();
        // A compiled repository may declare the method again with its query, or have a fragment that implements it.
        List<Member> withCompiled = Stream.concat(
                        targets.stream(),
                        compiledRepositories(receiver.name())
                                .limit(1)
                                .flatMap(any -> graph.compiledImplementations(declared)))
                .toList();
        return withSubtypes(receiver.name())
                .filter(type -> isLeftToFramework(type, call, withCompiled))
                .flatMap(type -> {
                    List<Subject> stored = subjects.ofType(StaticType.of(type));
                    List<Subject> about =
                            !stored.isEmpty()
                                    ? stored
                                    : Stream.concat(
                                                    subjects.of(new Mention(body.member(), call)).stream(),
                                                    declared.method().parameters().stream()
                                                            .flatMap(each -> subjects
                                                                    .ofType(new TypeScope(module, declared)
                                                                            .resolve(each))
                                                                    .stream()))
                                            .toList();
                    return about.stream()
                            .filter(each -> given.isEmpty()
                                    || given.stream()
                                            .anyMatch(other -> other.table().equals(each.table())))
                            .filter(each -> subjects.written(each, call.name())
                                            .findAny()
                                            .isPresent()
                                    && isDataAccess(type, declared));
                });
    }

    private Stream<String> withSubtypes(String type) {
        return Stream.of(Stream.of(type), graph.subtypes(type), compiledRepositories(type))
                .flatMap(each -> each)
                .distinct();
    }

    /** Returns the repositories that extend a plain interface of the application, and exist only as bytecode. */
    private Stream<String> compiledRepositories(String port) {
        boolean isPlainInterface = graph.isApplication(port)
                && !orm.isRepository(port)
                && module.signature(port).filter(Known::isInterface).isPresent();
        return isPlainInterface
                ? graph.compiled().repositories().stream().filter(each -> module.isSubtype(each, port))
                : Stream.empty();
    }

    private boolean isLeftToFramework(String type, Expression.Call call, List<Member> targets) {
        List<String> hierarchy = module.withSupertypes(type);
        // A class that implements the method is a fragment of the repository, unless it is another adapter of a port.
        boolean isPort = graph.isApplication(type)
                && orm.isRepository(type)
                && LibraryTypes.isDerivedWrite(hierarchy, call.name(), false);
        return mayLeave(type, call.name())
                && targets.stream()
                        .noneMatch(each -> hierarchy.contains(each.className())
                                ? isDeclared(each, type)
                                : module.isSubtype(each.className(), type)
                                        ? !isGenerated(each) && isDeclared(each, each.className())
                                        : each.hasBody()
                                                && (!isPort || each.className().endsWith("Impl")))
                && graph.subtypes(type).noneMatch(each -> statements.contains(each + "." + call.name()));
    }

    private boolean mayLeave(String type, String method) {
        return module.signature(type)
                .filter(in -> in.isAbstract() || module.hasSupertype(type, each -> isLibraryWith(each, method)))
                .isPresent();
    }

    /** A class can implement the application's interface with a method that it inherits from a library. */
    private boolean isLibraryWith(String type, String method) {
        return !graph.isApplication(type)
                && module.signature(type)
                        .filter(in -> !module.methods().of(in, method).isEmpty())
                        .isPresent();
    }

    /** A framework's generated implementation only calls the framework's internals. */
    private static boolean isGenerated(Member member) {
        return Trees.hasAnnotation(member.in().type().annotations(), "Generated");
    }

    /** Whether the effect of a method on an object of some type is known from its declaration or from a mapper file. */
    private boolean isDeclared(Member member, String type) {
        String name = member.method().name();
        Repositories repositories = new Repositories(module);
        return member.hasBody()
                || module.hasSupertype(type, each -> statements.contains(each + "." + name))
                || member.method().annotations().stream().anyMatch(each -> declaresEffect(member, each))
                || (repositories.entity(StaticType.of(member.className())).isPresent()
                        && LibraryTypes.isDerivedWrite(
                                module.withSupertypes(member.className()),
                                name,
                                repositories.isAssumed(member.className())));
    }

    private boolean declaresEffect(Member member, Annotation annotation) {
        String type = module.qualified(annotation.type(), member.in());
        return type.startsWith("dev.fencing.")
                || (Libraries.ALL.knows(type) && !SqlAnnotations.isFree(type))
                || (!SqlAnnotations.isFree(type)
                        && annotation.values().values().stream()
                                .flatMap(each -> module.strings(each, member.in()).stream())
                                .anyMatch(SqlShapes::isWholeStatement));
    }

    /** Whether an interface has anything by which a framework could find it. */
    private boolean isDecorated(Known in) {
        return !in.type().annotations().isEmpty()
                || module.hasSupertype(in.type().qualifiedName(), Libraries::isRepository)
                || (hasClassPath
                        && (!in.type().supertypes().isEmpty()
                                || in.type().methods().stream()
                                        .anyMatch(each -> !each.annotations().isEmpty())));
    }

    private boolean isDataAccess(String type, Member method) {
        Known in = module.signature(type).orElseThrow();
        if (new MapperInterfaces(module).isMapper(in)) {
            // javac reads no mapper files. Only a generic mapper has statements that are in none.
            return BuildVisibility.of(module) == BuildVisibility.WHOLE_BUILD
                    && !method.isCompiled()
                    && new Repositories(module).isWriter(type);
        }
        return libraryTypes(type, method.method().name(), List.of(method))
                .anyMatch(each -> Conventions.definesRepository(each) || databases.contains(each));
    }

    /** Returns the supertypes and annotations from libraries that may decide how a type's methods of a name work. */
    private Stream<String> libraryTypes(String type, String name, List<Member> methods) {
        Known in = module.signature(type).orElseThrow();
        return Stream.of(
                        module.withSupertypes(type).stream()
                                .filter(each -> in.isInterface() || isLibraryWith(each, name)),
                        in.type().annotations().stream().map(each -> module.qualified(each.type(), in)),
                        methods.stream()
                                .flatMap(method -> method.method().annotations().stream()
                                        .map(each -> module.qualified(each.type(), method.in()))))
                .flatMap(types -> types)
                .filter(each -> isOfLibrary(each)
                        && !each.startsWith("dev.fencing.")
                        && !each.endsWith(TransactionApis.ANNOTATION));
    }

    /** The JDK counts as a library only in {@code java.sql}, because its other packages reach no database. */
    private boolean isOfLibrary(String type) {
        return (!type.startsWith("java.") || type.startsWith("java.sql.")) && !graph.isApplication(type);
    }
}
