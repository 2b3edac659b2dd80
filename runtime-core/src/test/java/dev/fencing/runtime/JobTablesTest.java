package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The DDL in the runtime's jar works with the classes that use its tables, and several queues can share a job table.
 */
@Tag("slow")
class JobTablesTest {

    @ParameterizedTest
    @EnumSource
    void theShippedTablesWork(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        service.enqueue(7);
        Arbiter arbiter = Arbiter.of(
                service.dataSource,
                JobTable.newBuilder("jobs").sharedCounter("job_epoch").build());
        FencingToken token = arbiter.claimDue(1, "w", MINUTE).get(0).token();
        MessageClaims messages = MessageClaims.of(Arbiter.of(service.dataSource, JobTable.of("message_claims")));
        for (String key : List.of("a", "A", "a ")) {
            boolean isNew = service.inTransaction(
                    connection -> EffectLog.of(arbiter, "fencing_effect").record(connection, token, key));
            assertThat(isNew).isTrue();
            assertThat(messages.claim(key, "w", MINUTE)).isInstanceOf(MessageClaim.Claimed.class);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFilterAppliesToDueLapsedAndFollowingJobs(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(1, 2, 3, 4, 5, 6, 7);
        boolean usesEnum = database == TestDatabase.POSTGRESQL;
        if (usesEnum) {
            service.execute("CREATE TYPE queue_name AS ENUM ('mail', 'sms', 'other')");
        }
        service.execute("ALTER TABLE jobs ADD queue " + (usesEnum ? "queue_name" : "VARCHAR(9)") + " DEFAULT 'other'");
        service.execute("ALTER TABLE jobs ADD tenant INT DEFAULT 1");
        service.execute("UPDATE jobs SET queue = 'mail' WHERE id IN (2, 4, 7)");
        service.execute("UPDATE jobs SET queue = 'sms' WHERE id = 6");
        service.execute("UPDATE jobs SET tenant = 2 WHERE id = 7");
        service.claimAndLapse(1);
        service.claimAndLapse(2);
        Arbiter filtered = service.arbiter().withFilter("queue", "mail", "sms").withFilter("tenant", 1);

        try (LeaseKeeper keeper = LeaseKeeper.of(service.arbiter())) {
            Optional<Claim> next = filtered.claimDue(1, "w", MINUTE).stream().findFirst();
            while (next.isPresent()) {
                next = keeper.run(next.get(), execution -> execution.completeAndClaimNext("w", MINUTE));
            }
        }

        assertThat(service.numbers("SELECT id FROM jobs WHERE status = 'done' ORDER BY id"))
                .containsExactly(2L, 4L, 6L);
        assertThatThrownBy(() -> filtered.withFilter("queue")).hasMessageContaining("at least one value");
        assertThatThrownBy(() -> filtered.withFilter("job type", 1)).hasMessageContaining("identifier");
    }
}
