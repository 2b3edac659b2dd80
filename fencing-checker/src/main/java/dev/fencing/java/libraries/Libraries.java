package dev.fencing.java.libraries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All libraries that are known.
 *
 * @param byType the libraries that know a type, by its qualified name
 */
public record Libraries(List<Library> all, Map<String, List<Library>> byType) {

    public static final Libraries ALL = new Libraries(List.of(
            FencingRuntime.LIBRARY,
            PlainJdbc.LIBRARY,
            SpringJdbc.LIBRARY,
            SpringR2dbc.LIBRARY,
            Jdbi.LIBRARY,
            Persistence.LIBRARY,
            Criteria.LIBRARY,
            SpringData.LIBRARY,
            Panache.LIBRARY,
            Jbpm.LIBRARY,
            Liquibase.LIBRARY,
            Vertx.LIBRARY,
            Kotliquery.LIBRARY,
            MyBatis.LIBRARY,
            MyBatisPlus.LIBRARY,
            MyBatisFlex.LIBRARY,
            CommonMapper.LIBRARY,
            MyBatisDynamicSql.LIBRARY,
            SpringBatch.LIBRARY,
            Jooq.LIBRARY,
            QueryDsl.LIBRARY,
            JavaUtil.LIBRARY,
            ExternalEffects.LIBRARY,
            NonSqlMethods.LIBRARY,
            Assertions.LIBRARY));

    public Libraries {
        all = List.copyOf(all);
        byType = Map.copyOf(byType);
    }

    private Libraries(List<Library> all) {
        this(all, byType(all));
    }

    private static Map<String, List<Library>> byType(List<Library> all) {
        Map<String, List<Library>> byType = new HashMap<>();
        all.forEach(library -> library.types()
                .forEach(type ->
                        byType.computeIfAbsent(type, any -> new ArrayList<>()).add(library)));
        return byType;
    }

    /** The library of this name. */
    public Library named(String name) {
        return all.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    }

    /** The library that one of these types belongs to. */
    public Optional<Library> of(List<String> types) {
        return all.stream()
                .filter(each -> types.stream().anyMatch(each.types()::contains))
                .findFirst();
    }

    /** Returns the operations of a method on a column or condition of any library. */
    public List<Operation> onPart(String method) {
        return Stream.of("org.jooq.Condition", "jakarta.persistence.criteria.Path", QueryDsl.EXPRESSION)
                .flatMap(type -> operations(type, method).stream())
                .toList();
    }

    /** Returns the packages of the types that other projects publish, and the packages above those. */
    public Set<String> packages() {
        return all.stream()
                .filter(library -> !library.equals(FencingRuntime.LIBRARY))
                .flatMap(library -> library.types().stream())
                .flatMap(type -> IntStream.range(0, type.length())
                        .filter(i -> type.charAt(i) == '.')
                        .mapToObj(i -> type.substring(0, i)))
                .collect(Collectors.toUnmodifiableSet());
    }

    public boolean knows(String qualifiedType) {
        return byType.containsKey(qualifiedType)
                || SpringData.isLifecycleAnnotation(qualifiedType)
                || MyBatis.isProvider(qualifiedType)
                || MyBatis.isMapper(qualifiedType)
                || SqlAnnotations.isKnown(qualifiedType)
                || EntityMapping.isKnown(qualifiedType);
    }

    /** Whether a type belongs to a library that runs SQL, and not to one that only has other effects. */
    public boolean accessesDatabase(String qualifiedType) {
        return byType.getOrDefault(qualifiedType, List.of()).stream()
                .anyMatch(each -> !List.of(
                                JavaUtil.LIBRARY, ExternalEffects.LIBRARY, NonSqlMethods.LIBRARY, Assertions.LIBRARY)
                        .contains(each));
    }

    /** Whether subtypes are repositories of the entity in their type arguments. */
    public static boolean isRepository(String qualifiedType) {
        return SpringData.isRepository(qualifiedType) || MyBatis.isGeneric(qualifiedType);
    }

    /** The type of a field of the JDK that code calls methods on. */
    public static Optional<String> typeOfField(String type, String field) {
        boolean stream = type.equals("java.lang.System") && (field.equals("out") || field.equals("err"));
        return stream ? Optional.of("java.io.PrintStream") : Optional.empty();
    }

    /** Whether objects of a type are parts of statements. */
    public boolean isPart(String qualifiedType) {
        List<Library> knowing = byType.get(qualifiedType);
        return knowing != null && knowing.stream().anyMatch(each -> each.parts().contains(qualifiedType));
    }

    /** Whether instances write with generated SQL: repositories, sessions, records. */
    public boolean isWriter(String qualifiedType) {
        List<Library> knowing = byType.get(qualifiedType);
        return knowing != null
                && knowing.stream().anyMatch(each -> each.writers().contains(qualifiedType));
    }

    /** Returns the operations of a method of a type. */
    public List<Operation> operations(String qualifiedType, String method) {
        for (Library each : byType.getOrDefault(qualifiedType, List.of())) {
            List<Operation> found = each.operations(qualifiedType, method);
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    /** Returns the sinks that a method of this name is, in any library. */
    public List<Operation> sinksNamed(String method) {
        List<Operation> found = new ArrayList<>(Sinks.BY_NAME.getOrDefault(method, List.of()));
        for (String prefix : Sinks.PREFIXES) {
            if (method.startsWith(prefix)) {
                found.addAll(Sinks.BY_NAME.getOrDefault(prefix + "*", List.of()));
            }
        }
        return found;
    }

    /** Built on first use, because only code without types needs it. */
    private static final class Sinks {
        static final Map<String, List<Operation>> BY_NAME = ALL.all.stream()
                .flatMap(library -> library.operations().entrySet().stream())
                .collect(Collectors.groupingBy(
                        entry -> entry.getKey().substring(entry.getKey().indexOf('#') + 1),
                        Collectors.flatMapping(
                                entry -> entry.getValue().stream().filter(Operation::isSink), Collectors.toList())));
        static final List<String> PREFIXES = BY_NAME.keySet().stream()
                .filter(name -> name.endsWith("*"))
                .map(name -> name.substring(0, name.length() - 1))
                .toList();
    }
}
