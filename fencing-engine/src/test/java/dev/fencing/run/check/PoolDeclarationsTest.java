package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pools whose declared type does not show that they are one, and pools that only some deployments have. */
final class PoolDeclarationsTest extends CheckedFolder {

    private static final String DEPOT = "@Bean DataSource depot() { return new HikariDataSource(); }";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @Bean @Primary JndiObjectFactoryBean dataSource() { return null; } DEPOT | @Qualifier("depot") DataSource pool | pool | 1
            @Bean @Primary JndiObjectFactoryBean dataSource() { return null; } DEPOT | DataSource pool | pool | 0
            @Bean @Primary JndiObjectFactoryBean queues() { return null; } DEPOT | @Qualifier("depot") DataSource pool | pool | 0
            @Bean @Primary LazyConnectionDataSourceProxy lazy(@Qualifier("depot") DataSource real) { return new LazyConnectionDataSourceProxy(real); } DEPOT | @Qualifier("depot") DataSource pool | pool | 0
            @Bean @Primary @Profile("local") DataSource local() { return null; } @Bean DataSource dataSource() { return null; } | DataSource dataSource | dataSource | 0
            @Bean @Primary @Profile("local") DataSource local() { return null; } DEPOT | DataSource depot | depot | 1
            DEPOT | DataSource pool | new SingleConnectionDataSource("jdbc:h2:mem:other", true) | 1
            DEPOT | DataSource pool | new SingleConnectionDataSource(pool.getConnection(), true) | 0
            DEPOT | DataSource pool | new EmbeddedDatabaseBuilder().build() | 1
            """)
    void onlyAWriteThroughAnotherPoolIsAnError(String beans, String field, String pool, int errors) throws IOException {
        write("src/Count.java", """
                import dev.fencing.annotations.*;
                import javax.sql.DataSource;
                import org.springframework.beans.factory.annotation.*;
                import org.springframework.context.annotation.*;
                import org.springframework.jdbc.core.JdbcTemplate;
                import org.springframework.jdbc.datasource.*;
                import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
                @Configuration class Pools { %s }
                @Service class Count {
                    @Autowired %s;
                    @FencedJob(value = "count", transactions = FencedJob.Transactions.EACH)
                    public void run() throws Exception { new JdbcTemplate(%s).update("UPDATE stock SET quantity = 1"); }
                }
                """.formatted(beans.replace("DEPOT", DEPOT), field, pool));

        assertThat(findings(sources().withTables("stock:-:TRANSACTION", "")))
                .hasSize(errors)
                .allMatch(each -> each.endsWith("UnfencedWrite"));
    }
}
