package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.fencing.runtime.LeaseKeeper;
import io.micronaut.context.ApplicationContext;
import io.micronaut.transaction.jdbc.DataSourceTransactionManager;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class MicronautJobTest {

    @Test
    void repositoriesAreFencedWithAndWithoutATransaction() throws Exception {
        try (EmbeddedPostgres server = EmbeddedPostgres.start()) {
            Bank bank = new Bank(server.getJdbcUrl("postgres", "postgres"));
            bank.create();
            try (ApplicationContext context = ApplicationContext.run(Map.of("datasources.default.url", bank.url()))) {
                LeaseKeeper keeper = context.getBean(LeaseKeeper.class);
                DataSource pool = context.getBean(DataSource.class);
                Accounts accounts = context.getBean(Accounts.class);
                DataSourceTransactionManager transactions = context.getBean(DataSourceTransactionManager.class);

                context.getBean(BonusJob.class).run();
                context.getBean(BonusJob.class).run();
                assertEquals(100, bank.balance());

                bank.assertFenced(keeper, pool, accounts::payBonus);
                bank.assertFenced(keeper, pool, () -> transactions.executeWrite(status -> {
                    accounts.payBonus();
                    return true;
                }));
            }
        }
    }
}
