package dev.fencing.java.libraries;

import static java.util.Map.entry;

import dev.fencing.java.libraries.Operation.Language;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Annotations that hold statements, that name parameters of statements, or that are for reading alone. */
public final class SqlAnnotations {

    /** What executes the SQL of an annotation. */
    public enum Runner {
        /** The annotated method. */
        METHOD,
        /** Any code that looks it up by name. */
        NAME,
        /** The JPA provider, instead of generated SQL. */
        PROVIDER
    }

    /** What executes the SQL of an annotation, and its language. */
    public record SqlElement(Runner runner, Language language) {}

    private static final SqlElement OF_METHOD = new SqlElement(Runner.METHOD, Language.SQL);
    private static final SqlElement OF_MAPPER = new SqlElement(Runner.METHOD, Language.MAPPER);
    private static final SqlElement OF_PROVIDER = new SqlElement(Runner.PROVIDER, Language.SQL);

    private static final Map<String, SqlElement> HOLDING = Map.ofEntries(
            entry("org.apache.ibatis.annotations.Update", OF_MAPPER),
            entry("org.apache.ibatis.annotations.Delete", OF_MAPPER),
            entry("org.apache.ibatis.annotations.Insert", OF_MAPPER),
            entry("org.apache.ibatis.annotations.Select", OF_MAPPER),
            entry("org.jdbi.v3.sqlobject.statement.SqlUpdate", OF_METHOD),
            entry("org.jdbi.v3.sqlobject.statement.SqlBatch", OF_METHOD),
            entry("org.jdbi.v3.sqlobject.statement.SqlQuery", OF_METHOD),
            entry("org.jdbi.v3.sqlobject.statement.SqlScript", OF_METHOD),
            entry("org.skife.jdbi.v2.sqlobject.SqlUpdate", OF_METHOD),
            entry("org.skife.jdbi.v2.sqlobject.SqlBatch", OF_METHOD),
            entry("org.skife.jdbi.v2.sqlobject.SqlQuery", OF_METHOD),
            entry("org.springframework.data.jpa.repository.Query", new SqlElement(Runner.METHOD, Language.ENTITIES)),
            entry("org.springframework.data.jpa.repository.NativeQuery", OF_METHOD),
            entry("org.springframework.data.jdbc.repository.query.Query", OF_METHOD),
            entry("org.springframework.data.r2dbc.repository.Query", OF_METHOD),
            entry("io.micronaut.data.annotation.Query", new SqlElement(Runner.METHOD, Language.UNKNOWN)),
            entry("jakarta.data.repository.Query", new SqlElement(Runner.METHOD, Language.ENTITIES)),
            entry("jakarta.persistence.NamedQuery", new SqlElement(Runner.NAME, Language.ENTITIES)),
            entry("javax.persistence.NamedQuery", new SqlElement(Runner.NAME, Language.ENTITIES)),
            entry("org.hibernate.annotations.NamedQuery", new SqlElement(Runner.NAME, Language.ENTITIES)),
            entry("jakarta.persistence.NamedNativeQuery", new SqlElement(Runner.NAME, Language.SQL)),
            entry("javax.persistence.NamedNativeQuery", new SqlElement(Runner.NAME, Language.SQL)),
            entry("org.hibernate.annotations.NamedNativeQuery", new SqlElement(Runner.NAME, Language.SQL)),
            entry("org.hibernate.annotations.SQLUpdate", OF_PROVIDER),
            entry("org.hibernate.annotations.SQLInsert", OF_PROVIDER),
            entry("org.hibernate.annotations.SQLDelete", OF_PROVIDER),
            entry("org.hibernate.annotations.SQLDeleteAll", OF_PROVIDER));

    /** The writing annotations of JDBI whose SQL may be in a separate file. */
    private static final Set<String> LOCATED = Set.of(
            "org.jdbi.v3.sqlobject.statement.SqlUpdate",
            "org.jdbi.v3.sqlobject.statement.SqlBatch",
            "org.jdbi.v3.sqlobject.statement.SqlScript",
            "org.skife.jdbi.v2.sqlobject.SqlUpdate",
            "org.skife.jdbi.v2.sqlobject.SqlBatch");

    private static final Set<String> NAME = Set.of(
            "org.apache.ibatis.annotations.Param",
            "org.jdbi.v3.sqlobject.customizer.Bind",
            "org.skife.jdbi.v2.sqlobject.Bind",
            "org.springframework.data.repository.query.Param");

    private static final String BIND = "org.jdbi.v3.sqlobject.customizer.Bind";

    private static final Set<String> SPREADING = Set.of(
            BIND + "Bean", BIND + "Methods", BIND + "Fields", BIND + "Map", "org.skife.jdbi.v2.sqlobject.BindBean");

    private static final Set<String> FREE = Set.of(
            "java.lang.SuppressWarnings",
            "java.lang.Deprecated",
            "SuppressWarnings",
            "Deprecated",
            "org.junit.jupiter.api.DisplayName",
            "org.junit.jupiter.api.Disabled",
            "org.junit.jupiter.api.Tag",
            "io.qameta.allure.Step",
            "javax.annotation.processing.Generated",
            "javax.annotation.Generated",
            "jakarta.annotation.Generated");

    private static final Set<String> FREE_PACKAGES = Set.of(
            "io.swagger.",
            "org.eclipse.microprofile.openapi.",
            "dev.fencing.annotations.",
            "picocli.",
            "org.jetbrains.annotations.");

    private SqlAnnotations() {}

    /** Describes an annotation that holds SQL. {@code nativeQuery} is the value of that element. */
    public static Optional<SqlElement> holding(String type, boolean nativeQuery) {
        return Optional.ofNullable(HOLDING.get(type))
                .map(found -> nativeQuery ? new SqlElement(found.runner(), Language.SQL) : found);
    }

    /** Whether the annotation writes, and loads its SQL from a file if it holds none. */
    public static boolean isLocated(String type) {
        return LOCATED.contains(type);
    }

    /**
     * Whether a method with these annotations returns a column, and not an update count. The statement of a method
     * without SQL is in a mapper file, where a primitive result is the usual one for a count.
     */
    public static boolean returnsRows(List<String> annotations, boolean isPrimitive) {
        List<String> names = annotations.stream().map(LibraryTypes::simple).toList();
        if (annotations.stream().noneMatch(HOLDING::containsKey)) {
            return !isPrimitive;
        }
        return names.contains("GetGeneratedKeys")
                || Collections.disjoint(names, Set.of("Modifying", "Update", "Insert", "Delete", "SqlUpdate"));
    }

    /** Whether the annotation names a parameter. */
    public static boolean names(String type) {
        return NAME.contains(type);
    }

    /** Whether the annotation binds the properties of a parameter by name. */
    public static boolean spreads(String type) {
        return SPREADING.contains(type);
    }

    static boolean isKnown(String type) {
        return HOLDING.containsKey(type) || NAME.contains(type) || SPREADING.contains(type) || FREE.contains(type);
    }

    /** Whether the strings of the annotation are never executed. */
    public static boolean isFree(String type) {
        return FREE.contains(type) || FREE_PACKAGES.stream().anyMatch(type::startsWith);
    }
}
