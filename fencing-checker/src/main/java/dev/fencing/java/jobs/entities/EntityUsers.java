package dev.fencing.java.jobs.entities;

import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.CallIndex;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the members that may change a fenced entity, so that no other body is analysed. It starts from the code that
 * touches the entity's fields, and goes up to the callers as long as a change or a stored collection is passed on.
 */
record EntityUsers(CallGraph graph, FencedEntities entities, EntityChanges changes) {

    Set<Member> find(boolean withSaves) {
        return Links.of(graph)
                .above(
                        Stream.of(
                                        entities.storedFields().stream()
                                                .filter(field -> graph.isApplication(
                                                        field.in().type().qualifiedName()))
                                                .flatMap(this::touching),
                                        copying(),
                                        changes.forcing().stream(),
                                        withSaves ? SavingCalls.in(graph) : Stream.<Member>empty(),
                                        graph.compiled().callersOfOtherRoots().stream())
                                .flatMap(members -> members),
                        changes::concernsCallers);
    }

    /** Returns the members that use a field, or a generated accessor of it, other than to read an immutable value. */
    private Stream<Member> touching(KnownField known) {
        ProgramIndex module = graph.module();
        String owner = known.in().type().qualifiedName();
        String name = known.field().name();
        boolean isMutable = new EntityTypes(graph, entities)
                .mayHaveContents(
                        new TypeScope(module, known.in()).resolve(known.field().type()));
        String property = Names.property(name);
        List<String> accessors = Stream.of(name, property)
                .map(each -> Names.capitalize(each))
                .flatMap(each ->
                        isMutable ? Stream.of("set" + each, "get" + each, "is" + each) : Stream.of("set" + each))
                .distinct()
                .toList();
        List<String> names = Stream.concat(Stream.of(name), accessors.stream()).toList();
        Stream<Member> inClass = Stream.concat(
                        module.type(owner).stream(),
                        known.field().isPrivate()
                                ? Stream.empty()
                                : module.implementations().subclasses(owner).stream())
                .flatMap(in -> module.mentions().find(name, in.file()))
                .map(Mention::member);
        Stream<Member> elsewhere = Stream.concat(
                known.field().isPrivate() ? Stream.empty() : CallIndex.of(module).selecting(name).stream(),
                names.stream().flatMap(graph::calling));
        // Only a compiled class can have compiled users.
        Stream<Member> compiled = module.type(owner).isPresent()
                ? Stream.empty()
                : Stream.concat(
                        graph.compiled().methods(owner),
                        names.stream().flatMap(each -> graph.compiled().users(owner, each)));
        return Stream.of(inClass, elsewhere, compiled)
                .flatMap(members -> members)
                .distinct()
                .filter(member -> uses(member, known, names));
    }

    private boolean uses(Member member, KnownField known, List<String> names) {
        TypedBody body = graph.body(member);
        return Stream.concat(
                        body.syntax().calls().stream().filter(call -> names.contains(call.name())),
                        body.syntax().expressions().stream()
                                .filter(each ->
                                        Trees.nameOf(each).equals(known.field().name())))
                .filter(each -> each.facts()
                        .owner()
                        .map(owner -> mayDeclare(owner, known))
                        .orElse(true))
                .flatMap(each -> body.field(each).stream())
                .anyMatch(found -> found.qualifiedName().equals(known.qualifiedName()));
    }

    /** The compiler's answer rules out most namesakes, and costs nothing. */
    private boolean mayDeclare(String owner, KnownField known) {
        String type = known.in().type().qualifiedName();
        return graph.withSubtypes(type).anyMatch(each -> graph.module().isSubtype(each, owner));
    }

    /** Returns the members that may set any field by reflection or generated code. */
    private Stream<Member> copying() {
        ProgramIndex module = graph.module();
        Set<String> names = ManagedEntities.copiers().stream()
                .filter(method -> module.classPath().exists(Names.parent(method))
                        || !module.mentions()
                                .filesWith(Names.simple(Names.parent(method)))
                                .isEmpty())
                .map(method -> Names.simple(method.replace(".<init>", "")))
                .collect(Collectors.toCollection(HashSet::new));
        names.add(ManagedEntities.COPY_PROPERTIES);
        BiPredicate<String, String> copies = (owner, name) -> module.withSupertypes(owner).stream()
                .anyMatch(type -> ManagedEntities.copiesInto(type, name).isPresent());
        return Stream.of(
                        graph.calling(names::contains)
                                .filter(member -> graph.body(member).syntax().calls().stream()
                                        .anyMatch(call -> (names.contains(call.name())
                                                        || call.name().equals(BodySyntax.CONSTRUCTOR))
                                                && copies.test(
                                                        graph.body(member).owner(call), call.name()))),
                        graph.compiled().calling(names::contains, copies),
                        Stream.concat(graph.members(), graph.compiled().withAnnotation(ManagedEntities.MAPPING_TARGET))
                                .filter(member ->
                                        !EntityTypes.mappingTargets(member).isEmpty()))
                .flatMap(members -> members);
    }
}
