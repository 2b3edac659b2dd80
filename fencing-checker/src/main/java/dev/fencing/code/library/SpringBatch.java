package dev.fencing.code.library;

import java.util.stream.Stream;

/**
 * The item writers of Spring Batch that store entities. The SQL of its JDBC writer is checked like any other string.
 */
final class SpringBatch {

    static final Library LIBRARY = Library.named("Spring Batch")
            .types(Stream.of("org.springframework.batch.item.", "org.springframework.batch.infrastructure.item.")
                    .flatMap(root -> Stream.of(
                                    "database.JpaItemWriter",
                                    "database.builder.JpaItemWriterBuilder",
                                    "database.HibernateItemWriter",
                                    "database.builder.HibernateItemWriterBuilder",
                                    "data.RepositoryItemWriter",
                                    "data.builder.RepositoryItemWriterBuilder")
                            .map(root::concat))
                    .toArray(String[]::new))
            .method(new Operation.WritesTypeArgument(), "<init>")
            .build();

    private SpringBatch() {}
}
