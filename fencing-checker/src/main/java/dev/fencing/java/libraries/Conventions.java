package dev.fencing.java.libraries;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What database libraries have in common. It applies only to the calls that no model describes. */
public final class Conventions {

    /** The beginnings of the names of the standard types through which any library reaches a database. */
    public static final List<String> DATABASE_APIS = List.of(
            "java.sql.Connection",
            "java.sql.PreparedStatement",
            "javax.sql.DataSource",
            "jakarta.persistence.EntityManager",
            "javax.persistence.EntityManager",
            "jakarta.data.repository.",
            "io.r2dbc.spi.",
            "io.vertx.sqlclient.",
            "org.apache.ibatis.",
            "org.postgresql.PGConnection",
            "org.springframework.jdbc.core.");

    private static final Pattern WORD_START = Pattern.compile("(?<=[\\p{Ll}\\d])(?=\\p{Lu})|[_$]");

    private static final Set<String> WRITING = Set.of(
            "save",
            "insert",
            "update",
            "upsert",
            "delete",
            "del",
            "remove",
            "erase",
            "persist",
            "merge",
            "store",
            "truncate",
            "purge",
            "destroy",
            "write",
            "modify",
            "modifying",
            "updating",
            "outbound");

    private static final Set<String> EXECUTING = Set.of("execute", "exec", "run", "call", "populate");

    private static final Set<String> CONFIGURING = Set.of(
            "set",
            "with",
            "without",
            "using",
            "on",
            "for",
            "register",
            "declare",
            "compile",
            "after",
            "bind",
            "param",
            "where");

    /** Beside the queries, these read an object or change only its state in memory. */
    private static final Set<String> READING = Set.of(
            "refresh",
            "reload",
            "retrieve",
            "initialize",
            "unproxy",
            "detach",
            "evict",
            "lock",
            "contains",
            "equals",
            "hash",
            "compare",
            "index",
            "size",
            "to",
            "as",
            "map",
            "convert",
            "extract",
            "validate",
            "sort",
            "can",
            "should",
            "flush");

    private Conventions() {}

    public static boolean isDatabaseApi(String type) {
        return DATABASE_APIS.stream().anyMatch(type::startsWith);
    }

    /** Whether a type is one of JPA. A library whose interfaces use such types reaches a database too. */
    public static boolean isJpa(String type) {
        return type.startsWith("jakarta.persistence.") || type.startsWith("javax.persistence.");
    }

    /** Whether a method reads, or only configures its receiver. {@code findOrCreate} does more. */
    public static boolean isPassive(String method) {
        String first = words(method).get(0);
        return (QueryResults.isQuery(method) || READING.contains(first) || CONFIGURING.contains(first))
                && !alsoWrites(method);
    }

    /** Whether the name of a method, class or annotation says that it writes. */
    public static boolean namesWrite(String name) {
        return alsoWrites(name) || (!Collections.disjoint(words(name), WRITING) && !isPassive(name));
    }

    /** Whether a method that is given rows enters them in a unit of work, although it otherwise only configures. */
    public static boolean registers(String method) {
        return method.startsWith("register");
    }

    /** Whether a method makes something new, which may be a row or only an object. */
    public static boolean creates(String method) {
        return method.startsWith("create") || method.equals("newObject");
    }

    /** Whether a method runs the statement that its receiver or an argument stands for. */
    public static boolean executes(String method) {
        return EXECUTING.contains(words(method).get(0));
    }

    /** Whether a method whose result is discarded leaves its argument in its receiver. */
    public static boolean keepsArgument(String method) {
        return CONFIGURING.contains(words(method).get(0))
                || Containers.stores(method)
                || Set.of("super", "append", "sql").contains(method);
    }

    /** Whether a method that is given no table empties all of them. */
    public static boolean emptiesAll(String method) {
        return method.startsWith("truncate");
    }

    /** Whether an annotation of this simple name may map its class to a table. */
    public static boolean mayMapClass(String annotation) {
        return annotation.contains("Table") || annotation.endsWith("Entity");
    }

    /** Whether an annotation makes an interface a repository, although it extends none. */
    public static boolean definesRepository(String annotation) {
        return annotation.endsWith("RepositoryDefinition") || annotation.startsWith("io.micronaut.data.");
    }

    /** The part of a derived name after {@code By} is about columns. */
    private static boolean alsoWrites(String name) {
        int or = Math.max(name.indexOf("OrCreate"), name.indexOf("OrInsert"));
        return or > 0 && name.lastIndexOf("By", or) < 0;
    }

    private static List<String> words(String name) {
        return Stream.of(WORD_START.split(name, -1))
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }
}
