package dev.fencing.code.paths;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.DatabaseTypes;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.execution.View;
import dev.fencing.code.library.Conventions;
import dev.fencing.code.library.EntryTypes;
import dev.fencing.code.library.Exposed;
import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.LibraryTypes;
import dev.fencing.code.library.Operation;
import dev.fencing.code.library.QueryResults;
import dev.fencing.code.library.SqlAnnotations;
import dev.fencing.code.library.Transactions;
import dev.fencing.code.models.mapping.Cascade;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.mybatis.MapperInterfaces;
import dev.fencing.code.paths.CallSubjects.Subject;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.resolve.TypeScope;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.DeferredStatements;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.types.Repositories;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.classify.SqlShapes;
import dev.fencing.table.FencedTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the calls that involve a fenced table, can reach a database, and are explained by neither a body, nor SQL, nor
 * a model. They go to a library, or to an interface of the application that a framework implements.
 */
public final class UnexplainedCalls {

    /** A call that may write a table. In generic code, {@code open} leaves it to the callers to tell the entity. */
    public record Found(Mention call, String callee, FencedTable table, Optional<OpenType> open) {}

    private static final Set<String> COUNTS =
            Set.of("int", "long", "int[]", "long[]", "java.lang.Integer", "java.lang.Long");

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final ProgramIndex module;
    private final Set<String> statements;
    private final CallSubjects subjects;
    private final ExposedCalls exposed;
    private final DatabaseTypes databases;
    private final List<Entity> rows;
    private final List<String> words;
    private final Map<String, Boolean> writingNames = new HashMap<>();
    private final Set<String> abstractMethods;
    private final boolean hasClassPath;

    /** {@code statements} holds the ids of the statements in mapper files. */
    public UnexplainedCalls(OrmAnalysis orm, Set<String> statements) {
        this.orm = orm;
        this.graph = orm.graph();
        this.module = graph.module();
        this.statements = statements;
        this.subjects = new CallSubjects(orm);
        this.exposed = new ExposedCalls(orm);
        this.databases = DatabaseTypes.of(module);
        this.hasClassPath = module.outside().exists(Names.OBJECT);
        this.rows = Stream.concat(
                        Entities.of(module).all().stream().map(Entity::in),
                        module.allTypes()
                                .filter(in -> in.type().annotations().stream()
                                        .anyMatch(each -> Conventions.mayMapClass(each.type()))))
                .map(in -> in.type().qualifiedName())
                .distinct()
                .flatMap(type -> subjects.ofClass(type).stream()
                        .filter(each -> orm.declarations().fenced(each.table()).isPresent())
                        .limit(1))
                .flatMap(each -> each.entity().stream())
                .toList();
        this.words = Stream.concat(
                        rows.stream().map(each -> each.in().type().name()),
                        orm.declarations().fenced().stream()
                                .map(each -> each.name().name())
                                .flatMap(name -> Stream.of(name + '"', Entities.camelCase("_" + name))))
                .distinct()
                .toList();
        this.abstractMethods = module.allTypes()
                .filter(in -> in.type().kind() == TypeDeclaration.Kind.INTERFACE && isDecorated(in))
                .flatMap(in -> module.hierarchy(in).stream()
                        .flatMap(each -> each.type().methods().stream().map(method -> new Member(each, method)))
                        .filter(each -> !Conventions.isPassive(each.method().name())
                                && !isDeclared(each, in.type().qualifiedName())))
                .map(each -> each.method().name())
                .collect(Collectors.toSet());
    }

    /** Without a class path, only the interfaces of the application can be judged. */
    public boolean isNeeded() {
        return !words.isEmpty() && (hasClassPath || !abstractMethods.isEmpty());
    }

    /** Returns those of a file. {@code sql} holds the places at which its evaluation has found statements. */
    public List<Found> in(SourceFile file, Supplier<Stream<Span>> sql) {
        if (!isNeeded()) {
            return List.of();
        }
        boolean namesTable = hasClassPath
                && words.stream().anyMatch(word -> module.mentions().contains(file, word));
        Predicate<String> wanted = name -> namesTable
                || abstractMethods.contains(name)
                || (hasClassPath && (namesWrite(name) || Conventions.creates(name)));
        NavigableSet<Integer> explained = sql.get().map(Span::end).collect(Collectors.toCollection(TreeSet::new));
        List<Found> found = new ArrayList<>();
        boolean usesExposed = exposed.mayBeIn(file);
        for (Member member : graph.members(file)) {
            if (usesExposed) {
                TypedBody body = graph.body(member);
                body.syntax()
                        .calls()
                        .forEach(call -> exposed.written(body, call)
                                .forEach(table -> found.add(new Found(
                                        new Mention(member, call), "this call of Exposed", table, Optional.empty()))));
            }
            if (mayCall(member, wanted)) {
                TypedBody body = graph.body(member);
                body.syntax().calls().stream()
                        .filter(call -> wanted.test(call.name()) && !Conventions.isPassive(call.name()))
                        // The first call of a statement that may write stands for all of it.
                        .sorted(Comparator.comparingInt(call -> call.span().end()))
                        .forEachOrdered(call -> {
                            if (found.addAll(at(body, call, explained))) {
                                explained.add(call.span().end());
                            }
                        });
            }
        }
        return found;
    }

    private static boolean mayCall(Member member, Predicate<String> names) {
        return member.method()
                .body()
                .flatMap(DeferredStatements::of)
                .map(body -> body.anyWord((word, end) -> names.test(word)))
                .orElseGet(() -> Trees.find(member.method(), Expression.class)
                        .anyMatch(each -> names.test(Trees.methodOf(each))));
    }

    private List<Found> at(TypedBody body, Expression.Call call, NavigableSet<Integer> explained) {
        // A library's base class for entities has code, but that leads to no statement.
        List<Member> targets = body.targets(call).stream()
                .filter(each -> !graph.compiled().isInOtherRoot(each.className())
                        || module.mappedType(each.className()).isEmpty())
                .toList();
        Mention at = new Mention(body.member(), call);
        if (!targets.isEmpty()) {
            return found(at, targets.get(0).className(), ofFramework(body, call, targets));
        }
        String owner = hasClassPath ? owner(body, call) : "";
        if (!isUnmodelled(body, call, owner) || !mayWrite(body, call, owner)) {
            return List.of();
        }
        List<Subject> about = subjects.of(at);
        List<Found> found = about.isEmpty() ? withoutSubject(body, call, owner) : found(at, owner, about.stream());
        return found.isEmpty()
                        || hasSql(body, call, explained)
                        || feedsModel(body, call)
                        || setsOption(body, call, owner)
                        || !reachesDatabase(body, call, owner)
                ? List.of()
                : found;
    }

    /** Whether the receiver or an argument holds a statement. The query that has loaded the rows to write is none. */
    private boolean hasSql(TypedBody body, Expression.Call call, NavigableSet<Integer> explained) {
        return explained.contains(call.span().end())
                || Stream.concat(call.receiver().stream(), call.arguments().stream())
                        .filter(each -> !subjects.isRow(body.type(each)))
                        .flatMap(each -> subjects.steps(new Mention(body.member(), each)).stream())
                        .filter(step ->
                                step.member().className().equals(body.member().className()))
                        .map(step -> step.at().span())
                        .anyMatch(span -> !explained
                                .subSet(span.start(), false, span.end(), true)
                                .isEmpty());
    }

    /**
     * Returns the class that declares a method or, where inference has lost it, the last one that is known in its
     * chain.
     */
    private String owner(TypedBody body, Expression.Call call) {
        return body.types()
                .callees()
                .of(call)
                .map(Callee::owner)
                .or(() -> body.syntax()
                        .chain(body.receiver(call))
                        .map(body::type)
                        .filter(type -> type.isKnown() && !type.isAny())
                        .map(StaticType::name)
                        .findFirst())
                .orElse("");
    }

    private boolean isUnmodelled(TypedBody body, Expression.Call call, String owner) {
        return !owner.isEmpty()
                && !owner.startsWith("java.")
                && !Exposed.has(owner)
                && !owner.startsWith("dev.fencing.runtime.")
                && module.type(owner).isEmpty()
                && body.operations(call).isEmpty()
                && module.withSupertypes(owner).stream()
                        .noneMatch(type -> EntryTypes.cannotWrite(type, call.name())
                                || type.equals("java.util.Map")
                                || type.equals("java.util.Collection"));
    }

    /**
     * Whatever its name, a call may write if it takes rows and is made for its effect, or if it returns an update
     * count.
     */
    private boolean mayWrite(TypedBody body, Expression.Call call, String owner) {
        boolean creates = call.name().equals(BodySyntax.CONSTRUCTOR);
        if (namesWrite(call.name())
                || ((creates || body.types().named(body.receiver(call)).isPresent())
                        && namesWrite(Names.simple(owner))
                        && !module.isThrown(owner))) {
            return true;
        } else if (creates || call.name().equals("super")) {
            return false;
        }
        StaticType result = body.type(call);
        boolean counts = COUNTS.contains(result.name());
        boolean forEffect = result.name().equals("void") || !body.syntax().isUsed(call);
        if (call.arguments().stream().anyMatch(each -> subjects.isRow(body.type(each)))) {
            // A builder that takes a row as a value returns itself.
            return counts
                    || result.name().equals("boolean")
                    || !subjects.ofClass(result.name()).isEmpty()
                    || (forEffect && !module.withSupertypes(body.owner(call)).contains(result.name()));
        }
        return (counts && !call.arguments().isEmpty())
                || (Conventions.creates(call.name())
                        && !subjects.ofClass(result.name()).isEmpty())
                || (Conventions.executes(call.name()) && (counts || forEffect))
                || (forEffect
                        && !Trees.isItself(body.receiver(call))
                        && !subjects.ofClass(body.owner(call)).isEmpty());
    }

    /** Whether a statement is only built here, for a call that a model describes. */
    private static boolean feedsModel(TypedBody body, Expression.Call call) {

        return body.syntax()
                .consumer(CallSubjects.lastOfChain(body.syntax(), call))
                .filter(each -> body.operations(each).contains(new Operation.WritesOwn()))
                .isPresent();
    }

    /** Whether a builder is given a flag and returns itself, as in {@code saveState(false)}. */
    private boolean setsOption(TypedBody body, Expression.Call call, String owner) {
        return body.types()
                        .callees()
                        .of(call)
                        .map(each -> module.methods().parameters(each).stream()
                                .map(StaticType::name)
                                .toList())
                        .filter(List.of("boolean")::equals)
                        .isPresent()
                && body.type(call).name().equals(owner)
                && body.type(body.receiver(call)).name().equals(owner)
                && module.signature(owner).stream()
                        .anyMatch(in -> !module.methods().of(in, "build").isEmpty());
    }

    private boolean reachesDatabase(TypedBody caller, Expression.Call call, String owner) {
        boolean isUtility = !call.name().equals(BodySyntax.CONSTRUCTOR)
                && !namesWrite(call.name())
                && caller.types().named(caller.receiver(call)).isPresent();
        return (isUtility ? databases.containsStatically(owner) : databases.contains(owner))
                || subjects.steps(new Mention(caller.member(), call)).stream().anyMatch(step -> {
                    TypedBody body = graph.body(step.member());
                    return Trees.children(step.at()).stream()
                            .flatMap(each -> each instanceof Expression operand
                                            && body.syntax().consumer(operand).isPresent()
                                    ? Stream.of(body.type(operand).name())
                                    : Stream.empty())
                            // To a utility, an active record is only a value.
                            .filter(type -> !isUtility || subjects.ofClass(type).isEmpty())
                            .anyMatch(
                                    type -> Conventions.isDatabaseApi(type) || new Repositories(module).isWriter(type));
                });
    }

    /** Generic code writes what its callers pass, and a call such as {@code truncate()} writes every entity. */
    private List<Found> withoutSubject(TypedBody body, Expression.Call call, String owner) {
        Mention at = new Mention(body.member(), call);
        boolean isGeneric = body.savedObject(call)
                .map(each -> body.type(each).content())
                .filter(type -> !type.variable().isEmpty()
                        || type.name().equals(Names.OBJECT)
                        || (graph.isApplication(type.name())
                                && rows.stream()
                                        .anyMatch(row -> graph.mayBe(
                                                type.name(), row.in().type().qualifiedName()))))
                .isPresent();
        List<Found> found = new ArrayList<>();
        for (Entity row : rows) {
            for (Found each : found(at, owner, subjects.ofClass(row.in().type().qualifiedName()).stream())) {
                if (call.arguments().isEmpty() && Conventions.emptiesAll(call.name())) {
                    found.add(each);
                } else if (isGeneric) {
                    Optional.of(new WrittenObjects(graph).saved(body.member(), call, List.of(row)))
                            .filter(open -> !open.isUnknown())
                            .ifPresent(
                                    open -> found.add(new Found(at, each.callee(), each.table(), Optional.of(open))));
                }
            }
        }
        return found;
    }

    /**
     * The receiver may be any interface below its type, as with {@code JpaAccounts extends AccountPort, JpaRepository}.
     */
    private Stream<Subject> ofFramework(TypedBody body, Expression.Call call, List<Member> targets) {
        Member declared = targets.get(0);
        if (declared.method().body().isPresent()
                || graph.methodAnnotations(declared)
                        .map(each -> each.toLowerCase(Locale.ROOT))
                        .anyMatch(QueryResults::isQuery)
                || !(mayWrite(body, call, "")
                        || targets.stream().flatMap(graph::methodAnnotations).anyMatch(this::namesWrite))) {
            return Stream.empty();
        }
        StaticType receiver = body.type(body.receiver(call));
        List<Subject> given = receiver.arguments().stream()
                .flatMap(each -> subjects.ofType(each).stream())
                .toList();
        return Stream.concat(Stream.of(receiver.name()), graph.subtypes(receiver.name()))
                .filter(type -> isLeftToFramework(type, call, targets))
                .flatMap(type -> {
                    List<Subject> stored = subjects.ofType(StaticType.of(type));
                    List<Subject> about = !stored.isEmpty()
                            ? stored
                            : Stream.concat(
                                            subjects.of(new Mention(body.member(), call)).stream(),
                                            declared.method().parameters().stream()
                                                    .flatMap(each -> subjects
                                                            .ofType(new TypeScope(module, declared)
                                                                    .resolve(
                                                                            each.type(), each.arguments(), each.span()))
                                                            .stream()))
                                    .toList();
                    return about.stream()
                            .filter(each -> given.isEmpty()
                                    || given.stream()
                                            .anyMatch(other -> other.table().equals(each.table())))
                            .filter(each ->
                                    tables(each, call.name()).findAny().isPresent() && isDataAccess(type, declared));
                });
    }

    private boolean isLeftToFramework(String type, Expression.Call call, List<Member> targets) {
        List<String> hierarchy = module.withSupertypes(type);
        // A class that implements the method is a fragment of the repository, unless it is another adapter of a port.
        boolean isPort = module.type(type).isPresent()
                && orm.isRepository(type)
                && LibraryTypes.isDerivedWrite(hierarchy, call.name(), false);
        return module.signature(type).filter(Known::isAbstract).isPresent()
                && targets.stream()
                        .noneMatch(each -> hierarchy.contains(each.className())
                                ? isDeclared(each, type)
                                : module.withSupertypes(each.className()).contains(type)
                                        ? !isGenerated(each) && isDeclared(each, each.className())
                                        : each.method().body().isPresent()
                                                && (!isPort || each.className().endsWith("Impl")))
                && graph.subtypes(type).noneMatch(each -> statements.contains(each + "." + call.name()));
    }

    /** A framework's generated implementation only calls the framework's internals. */
    private static boolean isGenerated(Member member) {
        return member.in().type().annotations().stream().anyMatch(each -> each.is("Generated"));
    }

    /** Whether the effect of a method on an object of some type is known from its declaration or from a mapper file. */
    private boolean isDeclared(Member member, String type) {
        String name = member.method().name();
        Repositories repositories = new Repositories(module);
        return member.method().body().isPresent()
                || module.withSupertypes(type).stream().anyMatch(each -> statements.contains(each + "." + name))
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
                || module.withSupertypes(in.type().qualifiedName()).stream().anyMatch(Libraries::isRepository)
                || (hasClassPath
                        && (!in.type().supertypes().isEmpty()
                                || in.type().methods().stream()
                                        .anyMatch(each -> !each.annotations().isEmpty())));
    }

    private boolean isDataAccess(String type, Member method) {
        Known in = module.signature(type).orElseThrow();
        if (new MapperInterfaces(module).isMapper(in.file(), in.type())) {
            // javac reads no mapper files. Only a generic mapper has statements that are in none.
            return View.of(module) == View.WHOLE_BUILD
                    && !method.isCompiled()
                    && new Repositories(module).isWriter(type);
        }
        return Stream.of(
                        module.withSupertypes(type).stream()
                                .filter(any -> in.type().kind() == TypeDeclaration.Kind.INTERFACE),
                        in.type().annotations().stream().map(each -> module.qualified(each.type(), in)),
                        method.method().annotations().stream().map(each -> module.qualified(each.type(), method.in())))
                .flatMap(types -> types)
                .filter(each -> !graph.isApplication(each)
                        && !each.startsWith("dev.fencing.")
                        && !each.endsWith(Transactions.ANNOTATION))
                .anyMatch(each -> Conventions.definesRepository(each) || databases.contains(each));
    }

    private List<Found> found(Mention call, String owner, Stream<Subject> about) {
        String method = Trees.methodOf(call.at());
        String callee = method.equals(BodySyntax.CONSTRUCTOR)
                ? "new " + Names.simple(owner)
                : Names.simple(owner) + "." + method;
        return about.flatMap(each -> tables(each, method))
                .distinct()
                .map(table -> new Found(call, callee + "()", table, Optional.empty()))
                .toList();
    }

    private Stream<FencedTable> tables(Subject subject, String method) {
        return Stream.concat(
                orm.declarations().fenced(subject.table()).stream(),
                subject.entity().filter(Entity::tracked).stream()
                        .flatMap(each -> orm.entities().cascaded(each, Cascade.of(method)).stream()));
    }

    private boolean namesWrite(String name) {
        return writingNames.computeIfAbsent(name, Conventions::namesWrite);
    }
}
