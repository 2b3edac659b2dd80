package bank;

import dev.fencing.runtime.FencingDataSource;
import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.NamedLeases;
import io.quarkus.scheduler.Scheduled;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import javax.sql.DataSource;

@Singleton
public class BonusJob {
    @Inject
    LeaseKeeper keeper;

    @Inject
    DataSource pool;

    @Inject
    Accounts accounts;

    @Scheduled(cron = "0 0 3 * * ?")
    void run() throws Exception {
        NamedLeases.of(keeper)
                .withMinInterval(Duration.ofHours(12))
                .runIfFree(
                        "daily-bonus",
                        "worker-7",
                        Duration.ofSeconds(30),
                        execution -> FencingDataSource.of(pool).runFenced(execution, accounts::payBonus));
    }
}
