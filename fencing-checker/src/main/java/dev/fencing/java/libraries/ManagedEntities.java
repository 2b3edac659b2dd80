package dev.fencing.java.libraries;

import dev.fencing.finding.EntityOperations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** How libraries create, change and expose the entities of a persistence context. */
public final class ManagedEntities {

    /** On the class path if Spring Data REST exports repositories. */
    public static final String DATA_REST = "org.springframework.data.rest.webmvc.RepositoryRestController";

    /** On the class path from Hibernate 7 on. */
    public static final String HIBERNATE_7 = "org.hibernate.Timeouts";

    /** Annotations by simple name, because a wildcard import cannot be resolved without a class path. */
    public static final String DESERIALIZED = "RequestBody";

    public static final String LISTENERS = "EntityListeners";

    public static final Set<String> KEYS = Set.of("Id", "EmbeddedId", "TableId");

    /** The interface by which an entity tells Spring Data whether it is new. */
    public static final String PERSISTABLE = "Persistable";

    public static final String MAPPER = "org.mapstruct.Mapper";
    public static final String MAPPING_TARGET = "MappingTarget";

    /** Many libraries have this method. All but Commons BeanUtils take the source first. */
    public static final String COPY_PROPERTIES = "copyProperties";

    private static final Set<String> SESSIONS =
            Set.of(Persistence.MANAGER, "javax.persistence.EntityManager", "org.hibernate.Session");
    private static final Set<String> CONVERTERS = Set.of("ObjectMapper", "JsonMapper", "ModelMapper", "Gson");
    private static final Map<String, Integer> COPIERS = Map.of(
            "org.springframework.beans.BeanWrapperImpl.<init>",
            0,
            "org.springframework.beans.PropertyAccessorFactory.forBeanPropertyAccess",
            0,
            "org.springframework.beans.PropertyAccessorFactory.forDirectFieldAccess",
            0,
            "org.modelmapper.ModelMapper.map",
            1,
            "com.fasterxml.jackson.databind.ObjectMapper.updateValue",
            0,
            "com.fasterxml.jackson.databind.ObjectMapper.readerForUpdating",
            0,
            "tools.jackson.databind.ObjectMapper.updateValue",
            0,
            "tools.jackson.databind.ObjectMapper.readerForUpdating",
            0);
    private static final NamePattern INSERTING =
            new NamePattern("(?i)(batch|execute|createCriteria)?(insert|persist).*");
    private static final NamePattern UPSERTING = new NamePattern("(save|merge|upsert|insertOrUpdate).*");

    private ManagedEntities() {}

    public static boolean isLockedLoad(String type) {
        return type.equals("dev.fencing.runtime.spring.LockedLoad") || type.equals("LockedLoad");
    }

    public static boolean isSession(String type) {
        return SESSIONS.contains(type);
    }

    /** Whether objects of the type, given by its simple name, return new objects rather than managed ones. */
    public static boolean isConverter(String type) {
        return CONVERTERS.contains(type);
    }

    /** Returns the qualified names of the methods that set properties by reflection. */
    public static Set<String> copiers() {
        return COPIERS.keySet();
    }

    /** Returns the argument whose properties the method sets by reflection. */
    public static Optional<Integer> copiesInto(String type, String method) {
        return method.equals(COPY_PROPERTIES) && !type.startsWith("java.")
                ? Optional.of(type.startsWith("org.apache.commons.") ? 0 : 1)
                : Optional.ofNullable(COPIERS.get(type + "." + method));
    }

    /** Whether an inherited repository method returns an entity, rather than a container of them. */
    public static boolean returnsEntity(String method) {
        return method.startsWith("get") || (method.startsWith("save") && !method.startsWith("saveAll"));
    }

    /** Whether a static method that an entity class inherits from this type loads entities of that class. */
    public static boolean isFinder(String type, String method) {
        return Panache.isFinder(type, method);
    }

    /** Whether a copier only wraps its argument, which changes when a setter of the wrapper is called. */
    public static boolean wrapsBean(String method) {
        return method.equals("<init>") || method.endsWith("Access");
    }

    /** Whether a type with these supertypes has a {@code save} that never updates. */
    public static boolean savesByInsert(List<String> supertypes, String method) {
        return (method.equals("save") || method.equals("saveBatch")) && savesByKey(supertypes);
    }

    /** Whether such a type updates the row that has an object's key, whatever the object's version is. */
    public static boolean savesByKey(List<String> supertypes) {
        return supertypes.stream().anyMatch(type -> MyBatisPlus.isRepository(type) || type.equals(MyBatisPlus.DB));
    }

    /** Whether a method that generates its SQL, or a statement with this verb, never changes an existing row. */
    public static boolean onlyInserts(String method) {
        return (INSERTING.matches(method) && !method.matches("(?i).*(update|replace).*"))
                || method.matches("(with|set)TableName|into");
    }

    /** Whether a method inserts a new object, and updates the row of any other. */
    public static boolean insertsOrUpdates(String method) {
        return UPSERTING.matches(method);
    }

    /** Whether a method of a session removes entities from its persistence context. */
    public static boolean detaches(String method) {
        return Set.of("clear", "detach", "evict").contains(method);
    }

    /** Whether a method reads an entity or record from the database again, and so overwrites its fields. */
    public static boolean reloads(String method) {
        return method.equals("refresh");
    }

    public static boolean updates(String method) {
        return method.startsWith("update");
    }

    public static boolean deletes(String method) {
        return method.startsWith("delete") || method.startsWith("remove");
    }

    /**
     * Returns what a method with one argument does with whole entities, or nothing if it selects its rows in another
     * way. Baselines store the result.
     *
     * @param takesEntity whether the argument is known to be an entity, and not a {@code Specification}, say
     */
    public static String operation(String method, boolean takesEntity) {
        if (method.matches("save(All)?(AndFlush)?|saveOrUpdate|merge")) {
            return EntityOperations.SAVE;
        } else if (method.matches("remove|deleteById|deleteAll(ById)?(InBatch)?")
                || (takesEntity && method.equals("delete"))) {
            return EntityOperations.DELETE;
        }
        return method.matches("persist(AndFlush)?") ? EntityOperations.PERSIST : "";
    }

    /** Whether the content of a class file may be that of an entity or a Spring Data repository. */
    public static boolean mayBeEntityOrRepository(String content) {
        return content.contains("/persistence/Entity;") || content.contains("Repository<L");
    }

    /** Whether a method deletes rows with one JPQL statement, so that no entity is loaded and no callback runs. */
    public static boolean deletesInBulk(String method) {
        return deletes(method) && method.contains("InBatch");
    }

    /** Whether an entity listener with this annotation runs as part of a write that is checked elsewhere. */
    public static boolean isWriteCallback(String annotation) {
        return annotation.matches("(Pre|Post)(Persist|Update|Remove)");
    }

    /** Whether a method of a repository or session loads the one entity whose id it is given. */
    public static boolean findsById(String method) {
        return method.equals("findById") || method.equals("find");
    }

    /** Whether a repository's own method returns a proxy, which is later loaded without a lock. */
    public static boolean returnsReference(String method) {
        return method.equals("getReferenceById") || method.equals("getById");
    }

    /** Whether a type is part of JPA, or of a library that queries through it. */
    public static boolean isOfJpa(String type) {
        return Stream.of(
                        "jakarta.persistence.",
                        "javax.persistence.",
                        "org.hibernate.",
                        "com.querydsl.jpa.",
                        "io.quarkus.hibernate.")
                .anyMatch(type::startsWith);
    }

    /** Whether a method of such a type, or of a repository, loads no entity. */
    public static boolean loadsNothing(String method) {
        return method.matches(
                "(create|set|count|exists|flush|clear|executeUpdate|persist|unwrap|getCriteriaBuilder).*");
    }
}
