package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The DDL in the runtime's jar works with the classes that use its tables. */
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
}
