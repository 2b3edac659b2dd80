package dev.fencing.java.jobs.entities;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.models.orm.LockedQueries;
import dev.fencing.java.libraries.DerivedQuery;
import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds what keeps Hibernate from locking a row in the query that reads it, although the query's text looks plain. With
 * an outer join or {@code DISTINCT}, it reads without a lock and then locks by the key alone, so a takeover fits in
 * between. Each answer is worded to follow "the claim check".
 */
public record LateLocks(CallGraph graph) {

    /** Returns the role of a repository method's query, without its claim check if that locks late. */
    public StatementRole inMethod(StatementRole role, Member method) {
        return checked(role, entity -> of(method, entity));
    }

    /** The same for a call, if it is one that locks. */
    public StatementRole inCall(StatementRole role, Optional<Mention> call) {
        return checked(role, entity -> call.flatMap(each -> of(each.member(), each.at(), entity)));
    }

    private StatementRole checked(StatementRole role, Function<Entity, Optional<String>> flaw) {
        Optional<String> why = role.rowRead().filter(each -> each.flaw().isEmpty()).stream()
                .flatMap(read ->
                        Entities.of(graph.module()).inQueries(read.table().name()).stream())
                .flatMap(entity -> flaw.apply(entity).stream())
                .findFirst();
        return why.isPresent() ? role.withoutCheck(why) : role;
    }

    /** Judges a repository's method with {@code @Lock}. */
    public Optional<String> of(Member method, Entity entity) {
        List<Annotation> annotations = graph.inheritedAnnotations(method).toList();
        if (Trees.hasAnnotation(annotations, "EntityGraph")) {
            return because("its entity graph", "load the association afterwards");
        }
        boolean hasUnknownHint = hintNames(annotations.stream())
                .anyMatch(hint -> hint.filter(name -> keepsLock(name, method)).isEmpty());
        if (hasUnknownHint) {
            return because("a query hint", "remove it");
        } else if (!Trees.hasAnnotation(annotations, "Query")
                && ManagedEntities.findsById(method.method().name())) {
            // A method that redeclares one of the library's is not derived from its name.
            return ofFind(entity);
        } else if (!Trees.hasAnnotation(annotations, "Query")
                && ManagedEntities.returnsReference(method.method().name())) {
            return because(
                    "the lazy reference that it returns", "give the method another name, such as findLockedById");
        } else if (mayBeSortedByAssociation(method, entity)) {
            return because("a Sort that may name an association", "sort by constant names of the job's own attributes");
        } else if (!Trees.hasAnnotation(annotations, "Query") && !derivesPlainQuery(method, entity)) {
            return because("the DISTINCT or outer join of its derived query", "write a @Query without one");
        }
        return ofMapping(entity);
    }

    /** Judges a call that runs a query after {@code setLockMode}. */
    public Optional<String> of(Member member, Expression call, Entity entity) {
        return settings(graph.body(member), call)
                .filter(this::changesLock)
                .findFirst()
                .flatMap(step -> because(Trees.methodOf(step.at()), "remove that call"))
                .or(() -> ofMapping(entity));
    }

    /** Judges a call of {@code find} with a lock mode, and with any further options or hints. */
    public Optional<String> ofFind(TypedBody body, Expression.Call call, Entity entity) {
        boolean isPlain = call.arguments().stream().skip(2).allMatch(option -> isHarmlessOption(body, option))
                && !body.type(call.arguments().get(0)).name().endsWith("Graph");
        return isPlain ? ofFind(entity) : because("an option of find", "pass only the lock mode and a timeout");
    }

    private boolean isHarmlessOption(TypedBody body, Expression option) {
        if (EntityLocking.locksRows(Trees.nameOf(option))
                || EntityLocking.isTimeout(Names.simple(body.type(option).name()))) {
            return true;
        }
        Optional<KnownField> constant = body.field(option)
                .filter(each ->
                        each.field().isFinal() && each.field().initializer().isPresent());
        Member home = constant.map(Member::of).orElse(body.member());
        return graph
                .body(home)
                .syntax()
                .sources()
                .ends(constant.flatMap(each -> each.field().initializer()).orElse(option))
                .stream()
                .allMatch(each -> each instanceof Expression.Call made && makesHarmlessOption(made, home));
    }

    /** Only an immutable map shows all of its hints. */
    private boolean makesHarmlessOption(Expression.Call call, Member member) {
        String owner = Names.simple(graph.body(member).owner(call));
        List<Expression> entries = call.arguments();
        return EntityLocking.isTimeout(owner)
                || (Set.of("Map.of", "Collections.singletonMap").contains(owner + "." + call.name())
                        && IntStream.range(0, entries.size() / 2)
                                .mapToObj(i -> entries.get(2 * i))
                                .allMatch(hint -> namesOf(hint, member).allMatch(EntityLocking::isTimeout)));
    }

    /** {@code find} joins the eager associations. */
    private Optional<String> ofFind(Entity entity) {
        boolean joins = Entities.of(graph.module()).below(entity.className()).stream()
                .flatMap(this::attributes)
                .anyMatch(Attribute::isEager);
        return joins
                ? because("an eager association", "use a query with @Lock, such as findLockedById")
                : ofMapping(entity);
    }

    /**
     * Whether a hint or a setting may make the entities of a query read-only, so that their changes are never written.
     */
    public boolean mayLoadReadOnly(TypedBody body, Expression.Call call) {
        Stream<Mention> declared = body.targets(call).stream()
                .flatMap(method -> hintNames(graph.inheritedAnnotations(method))
                        .flatMap(Optional::stream)
                        .map(name -> new Mention(method, name)));
        List<Mention> steps =
                body.targets(call).isEmpty() ? settings(body, call).toList() : List.of();
        Stream<Mention> set = steps.stream()
                .filter(step -> Trees.methodOf(step.at()).equals("setHint"))
                .flatMap(step -> ((Expression.Call) step.at())
                        .arguments().stream().limit(1).map(name -> new Mention(step.member(), name)));
        return Stream.concat(
                        steps.stream().map(step -> Trees.methodOf(step.at())),
                        Stream.concat(declared, set)
                                .flatMap(name -> Stream.concat(
                                        graph
                                                .module()
                                                .strings(
                                                        name.at(), name.member().in())
                                                .stream(),
                                        Stream.of(Trees.nameOf(name.at())))))
                .anyMatch(each -> each.matches("(?i).*read_?only"));
    }

    /** Returns the name of each hint in {@code @QueryHints}. It is empty for a hint that cannot be read. */
    private static Stream<Optional<Expression>> hintNames(Stream<Annotation> annotations) {
        return annotations
                .filter(each -> each.is("QueryHints"))
                .flatMap(each -> each.value("value").stream())
                .flatMap(hints -> Trees.elements(hints).stream())
                .map(each -> each instanceof Expression.Annotated hint
                        ? hint.annotation().value("name")
                        : Optional.empty());
    }

    /** Judges the joins that every query of an entity has. */
    public Optional<String> ofMapping(Entity entity) {
        List<Entity> classes = Entities.of(graph.module()).below(entity.className());
        boolean hasFurtherTable = classes.stream()
                        .flatMap(each -> graph.applicationTypes(each.className()))
                        .flatMap(in -> in.type().annotations().stream())
                        .anyMatch(each -> each.is("SecondaryTable")
                                || each.is("SecondaryTables")
                                || (classes.size() > 1
                                        && each.is("Inheritance")
                                        && !Attribute.constants(each).stream().allMatch("SINGLE_TABLE"::equals)))
                || attributes(entity)
                        .anyMatch(each -> !each.isCollection()
                                && each.annotation("JoinTable").isPresent());
        return hasFurtherTable
                ? because("the further tables of " + entity.name(), "use a native query with FOR UPDATE")
                : Optional.empty();
    }

    /** Spring Data joins an association for a nested property, for an order by one, and for a projection. */
    private boolean derivesPlainQuery(Member method, Entity entity) {
        String[] parts = DerivedQuery.splitAtKeywords(method.method().name());
        String result = new TypeScope(graph.module(), method)
                .result(method.method())
                .content()
                .name();
        boolean projects = !graph.mayBe(result, entity.className())
                && attributes(entity)
                        .filter(Attribute::isAssociation)
                        .map(Attribute::name)
                        .anyMatch(name -> graph.module().field(result, name).isPresent()
                                || !graph.declared(result, "get" + Names.capitalize(name))
                                        .isEmpty());
        return !parts[0].contains("Distinct")
                && !projects
                && Stream.of(parts).skip(1).noneMatch(part -> isNested(part, entity));
    }

    private boolean mayBeSortedByAssociation(Member method, Entity entity) {
        return attributes(entity).anyMatch(Attribute::isAssociation)
                && new SortProperties(graph)
                        .passedTo(method)
                        .map(all -> all.stream().anyMatch(each -> isNested(Names.capitalize(each), entity)))
                        .orElse(true);
    }

    /** The longest attribute wins, so {@code CustomerId} joins nothing if the entity has a {@code customerId}. */
    private boolean isNested(String property, Entity entity) {
        return attributes(entity)
                .filter(each -> property.startsWith(Names.capitalize(each.name())))
                .max(Comparator.comparingInt(each -> each.name().length()))
                .filter(Attribute::isAssociation)
                .isPresent();
    }

    private Stream<Attribute> attributes(Entity entity) {
        return Worklist.closure(
                        List.of(entity.className()),
                        type -> attributesOf(type)
                                .filter(each -> each.isPersistent() && !each.isAssociation())
                                .map(Attribute::target)
                                .filter(this::isEmbeddable))
                .stream()
                .flatMap(this::attributesOf);
    }

    private boolean isEmbeddable(String type) {
        return graph.applicationTypes(type)
                .anyMatch(in -> Trees.hasAnnotation(in.type().annotations(), "Embeddable"));
    }

    private Stream<Attribute> attributesOf(String type) {
        return graph.applicationTypes(type).flatMap(Known::fields).map(field -> Attribute.of(graph.module(), field));
    }

    /**
     * Returns the calls that may configure a query: in its chain, on its variables, and in helpers that make or get it.
     */
    private Stream<Mention> settings(TypedBody body, Expression call) {
        BodySyntax syntax = body.syntax();
        List<Expression.Call> steps = new ArrayList<>();
        Worklist<Expression> queries = Worklist.byIdentity(call, each -> each);
        for (Expression query : queries) {
            List<Expression.Call> chain = Trees.chain(query);
            steps.addAll(chain);
            // Before createQuery stands the entity manager, whose other queries do not matter.
            if (chain.stream().noneMatch(step -> EntityLocking.takesQuery(step.name()))) {
                Expression root = Trees.root(query);
                syntax.sources().of(root).forEach(queries::add);
                syntax.usesOf(root)
                        .forEach(use -> syntax.calledOn(use)
                                .map(syntax::lastOfChain)
                                .or(() -> syntax.consumer(use))
                                .ifPresent(queries::add));
            }
        }
        Set<Member> helpers = Worklist.closure(
                steps.stream()
                        .flatMap(step -> body.targetsWithBody(step).stream())
                        .toList(),
                helper -> calls(helper).flatMap(each -> graph.body(helper).targetsWithBody(each).stream()));
        return Stream.concat(
                steps.stream().map(step -> new Mention(body.member(), step)),
                helpers.stream().flatMap(helper -> calls(helper).map(step -> new Mention(helper, step))));
    }

    private Stream<Expression.Call> calls(Member member) {
        return graph.body(member).syntax().calls().stream();
    }

    private boolean changesLock(Mention step) {
        Expression.Call call = (Expression.Call) step.at();
        if (call.name().equals("setHint")) {
            return call.arguments().stream().limit(1).noneMatch(name -> keepsLock(name, step.member()));
        }
        // A further argument of setLockMode is an alias, which may be that of another entity.
        return EntityLocking.changesLock(call.name())
                && !(LockedQueries.setsLock(call) && call.arguments().size() == 1);
    }

    private boolean keepsLock(Expression hint, Member member) {
        return namesOf(hint, member).allMatch(EntityLocking::keepsLock);
    }

    private Stream<String> namesOf(Expression hint, Member member) {
        List<String> names = graph.module().strings(hint, member.in());
        return names.isEmpty() ? Stream.of(Trees.nameOf(hint)) : names.stream();
    }

    private static Optional<String> because(String cause, String remedy) {
        return Optional.of(
                "may compare the job's row before Hibernate locks it, because of " + cause + " (" + remedy + ")");
    }
}
