package dev.fencing.java.jobs.entities;

import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the locks that make Hibernate update the version of an entity, although nothing has changed it. */
record ForcedVersions(CallGraph graph, FencedEntities entities) {

    /** Returns the members that name such a lock mode, or use a constant or a repository method that has one. */
    Stream<Member> users() {
        NameIndex mentions = graph.module().mentions();
        List<SourceFile> files = EntityLocking.FORCING.stream()
                .flatMap(mode -> mentions.filesWith(mode).stream())
                .filter(file -> file.text().contains("LockMode"))
                .distinct()
                .toList();
        Stream<String> constants = files.stream()
                .flatMap(file -> Known.in(file).stream())
                .flatMap(in -> in.type().fields().stream())
                .filter(field -> field.type().contains("LockMode"))
                .map(Field::name);
        Stream<Member> locking = Stream.concat(
                files.stream().flatMap(file -> mentions.members(file).stream()),
                graph.compiled().withAnnotation(EntityLocking.LOCK));
        return Stream.of(
                        files.stream()
                                .flatMap(file ->
                                        EntityLocking.FORCING.stream().flatMap(mode -> mentions.find(mode, file)))
                                .map(NameIndex.Mention::member),
                        constants.flatMap(mentions::find).map(NameIndex.Mention::member),
                        locking.filter(ForcedVersions::hasLock)
                                .flatMap(method -> graph.calling(method.method().name())))
                .flatMap(members -> members);
    }

    /** Returns the changes that the lock of a call makes. */
    Stream<ObjectChange.Origin> at(TypedBody body, Expression.Call call) {
        if (call.arguments().stream().noneMatch(each -> isForcing(body, each))
                && body.targets(call).stream().noneMatch(ForcedVersions::hasLock)) {
            return Stream.empty();
        }
        // The entity is the result, the argument of lock(), or the type of a query's rows. Failing that, it may be any.
        StaticType receiver = body.type(body.receiver(call));
        List<Entity> locked = Stream.of(
                        Stream.of(body.type(call)),
                        call.arguments().stream().map(body::type),
                        body.stored(receiver).stream(),
                        Stream.of(receiver.argument(0)),
                        body.syntax()
                                .ingredients(call)
                                .filter(Expression.ClassLiteral.class::isInstance)
                                .map(each -> body.type(each).argument(0)))
                .flatMap(types -> types)
                .map(type -> entities.of(type.content().name()))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseGet(() -> EntityLocking.appliesMode(call.name()) ? entities.all() : List.of());
        return locked.stream().flatMap(entity -> {
            String name = entity.className();
            Optional<Attribute> version = entities.version(entity);
            return version.isPresent() || graph.module().mapped(name).isPresent()
                    ? Stream.of(new ObjectChange(name, version, ObjectChange.Depth.SELF, ObjectChange.Kind.FIELDS)
                            .from(ObjectChange.Source.MANAGED))
                    : Stream.empty();
        });
    }

    private static boolean hasLock(Member method) {
        return method.method().annotations().stream()
                .filter(each -> each.is(EntityLocking.LOCK))
                .flatMap(each -> Attribute.constants(each, "value").stream())
                .anyMatch(EntityLocking.FORCING::contains);
    }

    private static boolean isForcing(TypedBody body, Expression argument) {
        return body.syntax().sources().ends(argument).stream()
                .filter(each -> !Trees.nameOf(each).isEmpty())
                .map(each -> body.field(each)
                        .flatMap(known -> known.field().initializer())
                        .filter(value -> !Trees.nameOf(value).isEmpty())
                        .orElse(each))
                .anyMatch(mode -> EntityLocking.forcesVersion(
                        mode instanceof Expression.Select
                                ? Trees.nameOf(body.receiver(mode))
                                : Names.simple(body.type(argument).name()),
                        Trees.nameOf(mode)));
    }
}
