package dev.fencing.java.libraries;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The annotations that map classes to tables: those of JPA, of Hibernate, and of libraries without JPA. */
public final class EntityMapping {

    private static final Set<String> ENTITY = jpa("Entity");
    private static final String OF_SPRING_DATA = "org.springframework.data.relational.core.mapping.Table";
    private static final String OF_MYBATIS_PLUS = "com.baomidou.mybatisplus.annotation.TableName";
    private static final Set<String> MAPPED_SUPERCLASS = jpa("MappedSuperclass");
    private static final Set<String> TABLE = Stream.concat(
                    jpa("Table").stream(),
                    Stream.of(
                            OF_SPRING_DATA,
                            "io.micronaut.data.annotation.MappedEntity",
                            OF_MYBATIS_PLUS,
                            "com.mybatisflex.annotation.Table"))
            .collect(Collectors.toUnmodifiableSet());
    private static final Set<String> SECONDARY_TABLE = jpa("SecondaryTable", "SecondaryTables");
    private static final Set<String> INHERITANCE = jpa("Inheritance");
    private static final Set<String> COLLECTION_TABLE = jpa("CollectionTable", "JoinTable");
    private static final Set<String> EMBEDDED = jpa("Embeddable");
    private static final Set<String> COLUMN = Stream.concat(
                    jpa("Column").stream(),
                    Stream.of(
                            "org.springframework.data.relational.core.mapping.Column",
                            "com.baomidou.mybatisplus.annotation.TableField",
                            "com.mybatisflex.annotation.Column"))
            .collect(Collectors.toUnmodifiableSet());
    private static final Set<String> RELATION = jpa("OneToMany", "OneToOne", "ManyToOne", "ManyToMany");
    private static final String CASCADE = "org.hibernate.annotations.Cascade";
    private static final Set<String> READ_ONLY =
            Set.of("org.hibernate.annotations.Immutable", "org.hibernate.annotations.Subselect");

    private static final Pattern NAMING_STRATEGY =
            Pattern.compile("org\\.(?:hibernate|springframework)\\..{1,80}NamingStrategy\\w{0,40}");

    private EntityMapping() {}

    private static Set<String> jpa(String... names) {
        return Stream.of(names)
                .flatMap(name -> Stream.of("jakarta.persistence." + name, "javax.persistence." + name))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the annotated class is subject to dirty checking. */
    public static boolean isEntity(String type) {
        return ENTITY.contains(type);
    }

    /** Whether it names a table that objects of the class are rows of. */
    public static boolean isTable(String type) {
        return TABLE.contains(type);
    }

    /** Whether it names the table of a class and of each subclass that names none. */
    public static boolean isInheritedTable(String type) {
        return type.equals(OF_SPRING_DATA) || type.equals(OF_MYBATIS_PLUS);
    }

    /** Whether the annotation, on a class or on one of its fields, shows that MyBatis-Plus does not map the class. */
    public static boolean excludesPrefix(String type) {
        return !type.equals(OF_MYBATIS_PLUS) && (isEntity(type) || isTable(type) || marksAggregate(type));
    }

    /** Whether an annotation, given by its simple name, hides some rows of an entity from its queries. */
    public static boolean hidesRows(String annotation) {
        return annotation.matches("SQLRestriction|Where|Filters?|SoftDelete|TenantId");
    }

    public static boolean isMappedSuperclass(String type) {
        return MAPPED_SUPERCLASS.contains(type);
    }

    /** Whether it names a table that holds some of the attributes of the class; or holds such annotations. */
    public static boolean isSecondaryTable(String type) {
        return SECONDARY_TABLE.contains(type);
    }

    /** Whether the annotation selects an inheritance strategy. */
    public static boolean isInheritance(String type) {
        return INHERITANCE.contains(type);
    }

    /** Whether it names a table that the elements of a field are rows of. */
    public static boolean isCollectionTable(String type) {
        return COLLECTION_TABLE.contains(type);
    }

    /** Whether the attributes of the class are columns of those that have a field of it. */
    public static boolean isEmbedded(String type) {
        return EMBEDDED.contains(type);
    }

    public static boolean isColumn(String type) {
        return COLUMN.contains(type);
    }

    /** Whether the annotation declares an association, which may cascade. */
    public static boolean isRelation(String type) {
        return RELATION.contains(type);
    }

    /** Whether it is Hibernate's own cascade annotation. */
    public static boolean isCascade(String type) {
        return CASCADE.equals(type);
    }

    /** Whether objects of the class are never written when they change. */
    public static boolean isReadOnly(String type) {
        return READ_ONLY.contains(type);
    }

    /** Whether a subclass of the type changes the names of tables and columns. */
    public static boolean isNamingStrategy(String type) {
        return NAMING_STRATEGY.matcher(type).matches();
    }

    /** Whether the annotation, on a class or on one of its fields, shows that Spring Data maps the class itself. */
    public static boolean marksAggregate(String type) {
        return type.startsWith("org.springframework.data.relational.")
                || type.equals("org.springframework.data.annotation.Id");
    }

    /** Whether it is any mapping annotation. */
    public static boolean isKnown(String type) {
        return isEntity(type)
                || isMappedSuperclass(type)
                || isTable(type)
                || isSecondaryTable(type)
                || isInheritance(type)
                || isCollectionTable(type)
                || isEmbedded(type)
                || isColumn(type)
                || isRelation(type)
                || isCascade(type)
                || isReadOnly(type);
    }
}
