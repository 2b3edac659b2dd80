package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Returns;
import dev.fencing.java.libraries.Operation.Runs;
import dev.fencing.java.libraries.Operation.RunsPart;
import dev.fencing.java.libraries.Operation.Values;
import dev.fencing.java.libraries.Operation.Verb;
import dev.fencing.java.libraries.Operation.WritesOwn;
import java.util.List;
import java.util.stream.Stream;

/** Quarkus Panache: active records, and repositories that take partial queries. */
final class Panache {

    private static final String ORM = "io.quarkus.hibernate.orm.panache.";
    private static final String REACTIVE = "io.quarkus.hibernate.reactive.panache.";

    static final List<String> REPOSITORIES = List.of(
            ORM + "PanacheRepository",
            ORM + "PanacheRepositoryBase",
            REACTIVE + "PanacheRepository",
            REACTIVE + "PanacheRepositoryBase");

    private static final String[] ENTITIES = {
        ORM + "PanacheEntity", ORM + "PanacheEntityBase", REACTIVE + "PanacheEntity", REACTIVE + "PanacheEntityBase"
    };

    static final Library LIBRARY = Library.named("Panache")
            .types(Stream.concat(Stream.of(ENTITIES), REPOSITORIES.stream()).toArray(String[]::new))
            .method(new RunsPart(Verb.UPDATE), "update")
            .method(new RunsPart(Verb.DELETE), "delete")
            .method(new WritesOwn(), "persist*", "delete", "deleteAll", "deleteById")
            .method(new Returns(Persistence.SESSION), "getSession")
            .method(new Returns(Persistence.MANAGER), "getEntityManager")
            .types(ORM + "Panache")
            .method(new Runs(0, new Values.InOrder(1), Outcome.COUNT, false, Language.ENTITIES), "executeUpdate")
            .method(new Returns(Persistence.SESSION), "getSession")
            .method(new Returns(Persistence.MANAGER), "getEntityManager")
            .build();

    private Panache() {}

    /** Whether a method that an active record inherits from this type loads entities, or prepares a query for them. */
    static boolean isFinder(String type, String method) {
        return type.startsWith(ORM + "PanacheEntity") && method.matches("(find|list|stream)(All|ById|ByIdOptional)?");
    }
}
