package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.paths.CallSubjects.Subject;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Conventions;
import dev.fencing.java.libraries.EntryTypes;
import dev.fencing.java.libraries.Exposed;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.DatabaseTypes;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.DeferredStatements;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.tables.FencedTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the calls that involve a fenced table, can reach a database, and are explained by neither a body, nor SQL, nor
 * a model. They go to a library, or to an interface of the application that a framework implements.
 */
public final class UnexplainedCalls {

    /** A call that may write a table. In generic code, {@code open} leaves it to the callers to tell the entity. */
    public record Found(Mention call, String callee, FencedTable table, Optional<OpenType> open) {}

    /**
     * Where the statements of a file end.
     *
     * @param waiting those that an unknown call may execute, unlike a query whose rows a known call fetches
     */
    public record Statements(Set<Integer> all, NavigableSet<Integer> waiting) {
        public Statements() {
            this(new HashSet<>(), new TreeSet<>());
        }
    }

    private final CallGraph graph;
    private final ProgramIndex module;

    private final CallSubjects subjects;
    private final ExposedCalls exposed;
    private final DatabaseTypes databases;
    private final List<Entity> rows;
    private final List<String> words;
    private final WriteSigns signs;
    private final FrameworkMethods framework;
    private final Set<String> abstractMethods;
    private final boolean hasClassPath;

    /** {@code statements} holds the ids of the statements in mapper files. */
    public UnexplainedCalls(OrmAnalysis orm, Set<String> statements) {
        this.graph = orm.graph();
        this.module = graph.module();

        this.subjects = new CallSubjects(orm);
        this.exposed = new ExposedCalls(orm);
        this.databases = DatabaseTypes.of(module);
        this.hasClassPath = module.classPath().exists(Names.OBJECT);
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
        this.signs = new WriteSigns(module, subjects);
        this.framework = new FrameworkMethods(orm, statements, subjects, signs);
        this.abstractMethods = framework.names();
    }

    /** Without a class path, only the interfaces of the application can be judged. */
    private boolean isNeeded() {
        return !words.isEmpty() && (hasClassPath || !abstractMethods.isEmpty());
    }

    /** Whether a file may have an unexplained call, without evaluating its SQL. Unread Kotlin may always hide one. */
    public boolean mayBeIn(SourceFile file) {
        return file.isKotlin() ? isNeeded() : !in(file, Statements::new).isEmpty();
    }

    /** Returns those of a file. */
    public List<Found> in(SourceFile file, Supplier<Statements> sql) {
        if (!isNeeded()) {
            return List.of();
        }
        boolean namesTable =
                hasClassPath && hasWord(file.text()) && hasWord(SourceText.compact(file, SourceText.all(file)));
        Predicate<String> wanted = name -> namesTable
                || abstractMethods.contains(name)
                || (hasClassPath && (signs.namesWrite(name) || Conventions.creates(name)));
        Statements explained = sql.get();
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
                        .filter(call -> mayBeOne(call, wanted) && !signs.isPassive(body, call))
                        // The first call of a statement that may write stands for all of it.
                        .sorted(Comparator.comparingInt(call -> call.span().end()))
                        .forEachOrdered(call -> {
                            if (found.addAll(at(body, call, explained))) {
                                explained.all().add(call.span().end());
                                explained.waiting().add(call.span().end());
                            }
                        });
            }
        }
        return found;
    }

    private boolean hasWord(String text) {
        return words.stream().anyMatch(text::contains);
    }

    private boolean mayCall(Member member, Predicate<String> names) {
        return member.method()
                .body()
                .flatMap(DeferredStatements::of)
                .map(body -> body.anyWord((word, end) -> names.test(word)))
                .orElseGet(() -> Trees.find(member.method(), Expression.class)
                        .anyMatch(each -> Trees.isCall(each) && mayBeOne(each, names)));
    }

    /** Rules most calls out by their name and by what the compiler has told, before anything is resolved. */
    private boolean mayBeOne(Expression call, Predicate<String> names) {
        String name = Trees.methodOf(call);
        if (!names.test(name) || signs.isAlwaysPassive(name)) {
            return false;
        }
        Expression on = call instanceof Expression.Call made ? made.receiver().orElse(call) : call;
        if (name.equals(BodySyntax.CONSTRUCTOR)) {
            return on.facts()
                    .type()
                    .map(type -> module.hasSupertype(type, each -> signs.namesWrite(Names.simple(each))))
                    .orElse(true);
        }
        String owner = call.facts().owner().orElse("");
        // Inference can know more than the compiler about other receivers, but not about a field.
        boolean isField = on instanceof Expression.Name && on.facts().owner().isPresent();
        return !owner.startsWith("java.")
                && module.type(owner)
                        .map(in -> module.methods().of(in, name).stream()
                                .anyMatch(method -> method.body().isEmpty()))
                        .orElse(true)
                && !(isField && framework.isPlain(call, on.facts().type().orElse("")));
    }

    private List<Found> at(TypedBody body, Expression.Call call, Statements explained) {
        if (framework.isPlain(call, body.type(body.receiver(call)).name())
                || new Repositories(module).isOfOtherStore(body.owner(call))) {
            return List.of();
        }
        // A library's base class for entities has code, but that leads to no statement.
        List<Member> targets = body.targets(call).stream()
                .filter(each -> !graph.compiled().isInOtherRoot(each.className())
                        || module.mappedType(each.className()).isEmpty())
                .toList();
        Mention at = new Mention(body.member(), call);
        if (!targets.isEmpty()) {
            return found(at, targets.get(0).className(), framework.written(body, call, targets));
        }
        String owner = hasClassPath ? owner(body, call) : "";
        if (!isUnmodelled(body, call, owner) || !signs.mayWrite(body, call, owner)) {
            return List.of();
        }
        List<Subject> about = subjects.of(at);
        List<Found> found = about.isEmpty() ? withoutSubject(body, call, owner) : found(at, owner, about.stream());
        return found.isEmpty()
                        || hasSql(body, call, explained)
                        || feedsModel(body, call)
                        || signs.onlyChangesReceiver(body, call, owner)
                        || !reachesDatabase(body, call, owner)
                ? List.of()
                : found;
    }

    /**
     * Whether the call is made on a statement, or is given one. A query that has already run explains nothing about the
     * call that gets its result.
     */
    private boolean hasSql(TypedBody body, Expression.Call call, Statements explained) {
        return explained.all().contains(call.span().end())
                || steps(body, call.receiver().stream())
                        .anyMatch(span -> explained.all().contains(span.end()))
                || steps(body, Stream.concat(call.receiver().stream(), call.arguments().stream()))
                        .anyMatch(span -> !explained
                                .waiting()
                                .subSet(span.start(), false, span.end(), true)
                                .isEmpty());
    }

    /** Returns the code in the same class that builds some operands, other than rows and keys. */
    private Stream<Span> steps(TypedBody body, Stream<Expression> operands) {
        return operands.filter(each -> !subjects.isRow(body.type(each))
                        && (!Containers.isValue(body.type(each).content().name())
                                || Names.isTextType(body.type(each).content().name())))
                .flatMap(each -> subjects.steps(new Mention(body.member(), each)).stream())
                .filter(step -> step.member().className().equals(body.member().className()))
                .map(step -> step.at().span());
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
                && !LibraryTypes.isOfOtherStore(owner)
                && !owner.startsWith("dev.fencing.runtime.")
                && module.type(owner).isEmpty()
                && body.operations(call).isEmpty()
                && module.withSupertypes(owner).stream()
                        .noneMatch(type -> EntryTypes.cannotWrite(type, call.name())
                                || type.equals("java.util.Map")
                                || type.equals("java.util.Collection"));
    }

    /** Whether a statement is only built here, for a call that a model describes. */
    private static boolean feedsModel(TypedBody body, Expression.Call call) {
        return body.syntax()
                .consumer(body.syntax().lastOfChain(call))
                .filter(each -> body.operations(each).contains(new Operation.WritesOwn()))
                .isPresent();
    }

    private boolean reachesDatabase(TypedBody caller, Expression.Call call, String owner) {
        boolean isUtility = !call.name().equals(BodySyntax.CONSTRUCTOR)
                && !signs.namesWrite(call.name())
                && signs.isStatic(caller, call, owner);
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
                                && rows.stream().anyMatch(row -> graph.mayBe(type.name(), row.className()))))
                .isPresent();
        List<Found> found = new ArrayList<>();
        for (Entity row : rows) {
            for (Found each : found(at, owner, subjects.ofClass(row.className()).stream())) {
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

    private List<Found> found(Mention call, String owner, Stream<Subject> about) {
        String method = Trees.methodOf(call.at());
        String callee = method.equals(BodySyntax.CONSTRUCTOR)
                ? "new " + Names.simple(owner)
                : Names.simple(owner) + "." + method;
        return about.flatMap(each -> subjects.written(each, method))
                .distinct()
                .map(table -> new Found(call, callee + "()", table, Optional.empty()))
                .toList();
    }
}
