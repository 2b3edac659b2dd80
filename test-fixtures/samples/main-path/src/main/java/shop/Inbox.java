package shop;

import dev.fencing.runtime.*;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.springframework.stereotype.Service;

@Service
public class Inbox implements AutoCloseable {
    private final MessageClaims claims;
    private final LeaseKeeper keeper;

    public Inbox(DataSource pool) throws SQLException {
        Arbiter arbiter = Arbiter.of(pool, JobTable.newBuilder("message_claims").sharedCounter("job_epoch").build());
        claims = MessageClaims.of(arbiter);
        keeper = LeaseKeeper.of(arbiter);
    }

    public void receive(String messageId, ExecutionHandler<?> work, Runnable deleteMessage) throws Exception {
        MessageClaim result = claims.claim(messageId, "inbox", Duration.ofSeconds(30));
        if (result instanceof MessageClaim.Held) return;    // the broker will deliver it again
        if (result instanceof MessageClaim.Claimed claimed) keeper.run(claimed.claim(), work);
        deleteMessage.run();
    }

    @Override
    public void close() {
        keeper.close();
    }
}
