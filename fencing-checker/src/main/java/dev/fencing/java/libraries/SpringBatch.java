package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Returns;
import java.util.List;
import java.util.stream.Stream;

/** The item writers and paging queries of Spring Batch. */
public final class SpringBatch {
    private static final String[] JDBC_WRITERS =
            inEachVersion("database.builder.JdbcBatchItemWriterBuilder", "database.JdbcBatchItemWriter");

    static final Library LIBRARY = Library.named("Spring Batch")
            .types(inEachVersion(
                    "database.JpaItemWriter",
                    "database.builder.JpaItemWriterBuilder",
                    "database.HibernateItemWriter",
                    "database.builder.HibernateItemWriterBuilder",
                    "data.RepositoryItemWriter",
                    "data.builder.RepositoryItemWriterBuilder"))
            .method(new Operation.WritesTypeArgument(), "<init>")
            .types(inEachVersion("database.PagingQueryProvider", "database.support.AbstractSqlPagingQueryProvider"))
            .method(new Operation.ReturnsQuery(), "generate*")
            .types(JDBC_WRITERS)
            .method(new Operation.Prepares(0), "sql", "setSql")
            .method(new Returns(JDBC_WRITERS[0]), "sql", "*")
            .build();

    private SpringBatch() {}

    public static boolean isJdbcWriter(String type) {
        return List.of(JDBC_WRITERS).contains(type);
    }

    private static String[] inEachVersion(String... types) {
        return Stream.of("org.springframework.batch.item.", "org.springframework.batch.infrastructure.item.")
                .flatMap(root -> Stream.of(types).map(root::concat))
                .toArray(String[]::new);
    }
}
