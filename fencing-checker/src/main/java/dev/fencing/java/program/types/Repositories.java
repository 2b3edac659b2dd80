package dev.fencing.java.program.types;

import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Delegates;
import dev.fencing.java.program.resolve.Generics;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the entity type of a repository. */
public record Repositories(ProgramIndex module) {
    private record Assumed(Map<StaticType, Optional<StaticType>> entities) {}

    /** Returns the entity of a repository, which may be a type variable. */
    public Optional<StaticType> entity(StaticType repository) {
        return declaredEntity(repository)
                .or(() -> Delegates.of(module)
                        .in(repository.name())
                        .flatMap(each -> declaredEntity(each).stream())
                        .findFirst())
                .or(() -> assumedEntity(repository))
                .filter(any -> !isOfOtherStore(repository.name()));
    }

    /**
     * Whether a type stores its objects in a search index or the like, as its supertypes or those objects' class say.
     */
    public boolean isOfOtherStore(String type) {
        return module.shared(
                Boolean.class,
                "other store " + type,
                () -> module.hasSupertype(type, LibraryTypes::isOfOtherStore)
                        || declaredEntity(StaticType.of(type))
                                .map(StaticType::name)
                                .filter(entity -> Entities.of(module).of(entity).isEmpty())
                                .flatMap(module::signature)
                                .stream()
                                .flatMap(in ->
                                        in.type().annotations().stream().map(each -> module.qualified(each.type(), in)))
                                .anyMatch(LibraryTypes::isOfOtherStore));
    }

    private Optional<StaticType> declaredEntity(StaticType repository) {
        // A service lists its mapper before its entity.
        return new Generics(module)
                .supertype(repository, this::isBase)
                .map(base -> base.arguments().stream()
                        .filter(each -> !isMapper(each.name()))
                        .findFirst()
                        .orElse(StaticType.ANY));
    }

    /** Returns the result of a finder that an active record inherits, such as {@code Stock.findById(id)}. */
    public Optional<StaticType> found(StaticType entity, String method) {
        return module.hasSupertype(entity.name(), each -> ManagedEntities.isFinder(each, method))
                ? Optional.of(method.equals("findById") ? entity.guess() : StaticType.listOf(entity))
                : Optional.empty();
    }

    /**
     * Whether a type is only assumed to be a repository, because it passes an entity to a supertype that is neither
     * among the sources nor on the class path.
     */
    public boolean isAssumed(String type) {
        return !module.hasSupertype(type, this::isBase)
                && assumedEntity(StaticType.of(type)).isPresent();
    }

    /** Returns the classes that the entity of a repository class may be. */
    public Set<String> entities(String repository) {
        return entity(StaticType.of(repository))
                .map(new Generics(module)::possibleTypes)
                .orElse(Set.of());
    }

    /** Whether instances write with generated SQL: sessions, records, repositories. */
    public boolean isWriter(String type) {
        return module.hasSupertype(type, Libraries.ALL::isWriter) || base(type).isPresent();
    }

    /** Returns the library type whose methods a repository is assumed to have. */
    Optional<String> base(String type) {
        return Delegates.of(module).withSupertypes(type).stream()
                .skip(1)
                .filter(this::isBase)
                .findFirst()
                .or(() -> assumedEntity(StaticType.of(type)).map(StaticType::name))
                .map(each -> LibraryTypes.DEFAULT_REPOSITORY);
    }

    /** Every call asks about its receiver, and finding the arguments of a type variable scans the module. */
    private Optional<StaticType> assumedEntity(StaticType repository) {
        if (module.type(repository.name()).isEmpty()) {
            return Optional.empty();
        }
        Map<StaticType, Optional<StaticType>> known = module.shared(
                        Assumed.class, "", () -> new Assumed(new HashMap<>()))
                .entities();
        Optional<StaticType> entity = known.get(repository);
        if (entity == null) {
            entity = findAssumedEntity(repository);
            known.put(repository, entity);
        }
        return entity;
    }

    private Optional<StaticType> findAssumedEntity(StaticType repository) {
        Generics generics = new Generics(module);
        return module.type(repository.name())
                .flatMap(in -> module.withSupertypes(repository.name()).stream()
                        .filter(this::isMissing)
                        .flatMap(missing -> generics.arguments(repository, missing).stream())
                        .filter(argument ->
                                generics.possibleTypes(argument).stream().anyMatch(each -> isEntity(each, in)))
                        .findFirst());
    }

    /** A mapper's entity needs no annotation. Classes pass too many other types to their supertypes to assume that. */
    private boolean isEntity(String type, ProgramIndex.Known repository) {
        return Entities.of(module).of(type).isPresent()
                || (repository.isInterface()
                        && module.type(type)
                                .filter(each -> each.type().kind() == TypeDeclaration.Kind.CLASS)
                                .isPresent());
    }

    private boolean isMissing(String type) {
        return !LibraryTypes.isStandard(type)
                && module.type(type).isEmpty()
                && !Libraries.ALL.knows(type)
                && !module.classPath().exists(type);
    }

    /** Whether a type is a library's repository, or a base repository of another module that cannot be resolved. */
    private boolean isBase(String type) {
        return Libraries.isRepository(type)
                || (type.endsWith("Repository") && type.contains(".") && !module.exists(type));
    }

    /** An active record is a repository too, but no mapper. */
    private boolean isMapper(String type) {
        return Entities.of(module).of(type).isEmpty() && module.hasSupertype(type, Libraries::isRepository);
    }
}
