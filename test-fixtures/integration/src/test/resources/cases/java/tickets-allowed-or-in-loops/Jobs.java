package example;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.UnfencedWriteAllowed;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.jdbc.core.JdbcTemplate;

@Entity
@Table(name = "tasks")
class Task {
    @Id Long id;
    String status;
    UUID ticket;
}

interface Tasks extends JpaRepository<Task, Long> {

    // expect: none
    @UnfencedWriteAllowed(tables = "tasks", reason = "the supplier is random")
    @ClaimStatement
    @Modifying
    @Query("UPDATE Task t SET t.status = 'claimed', t.ticket = :ticket WHERE t.id = :id AND t.status = 'pending'")
    int take(Long id, UUID ticket);
}

class Jobs {
    static final String CLAIM = "UPDATE jobs SET status = 'claimed', ticket = ? WHERE status = 'pending' RETURNING id";

    JdbcTemplate jdbc;
    Tasks tasks;
    Supplier<UUID> tickets;
    LongConsumer work;

    boolean takeTask() {
        return tasks.take(1L, tickets.get()) == 1;
    }

    // expect: none
    @UnfencedWriteAllowed(tables = "jobs", reason = "the supplier is random")
    @ClaimStatement
    public List<Long> allowed() {
        return jdbc.queryForList(CLAIM, Long.class, tickets.get());
    }

    // expect: UnusedAllowance, UnfencedClaim
    @UnfencedWriteAllowed(tables = "tasks", reason = "the supplier is random")
    @ClaimStatement
    public List<Long> allowedForOtherTable() {
        return jdbc.queryForList(CLAIM, Long.class, tickets.get());
    }

    // expect: none
    @ClaimStatement
    public List<Long> inHeader(UUID ticket) {
        return jdbc.queryForList(CLAIM, Long.class, ticket);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Long> inInnerHeader(UUID ticket) {
        return jdbc.queryForList(CLAIM, Long.class, ticket);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    public List<Long> inCondition(UUID ticket) {
        return jdbc.queryForList(CLAIM, Long.class, ticket);
    }

    public void poll() {
        UUID first = UUID.randomUUID();
        for (long id : inHeader(first)) {
            work.accept(id);
        }
        UUID second = UUID.randomUUID();
        for (int round = 0; round < 3; round++) {
            for (long id : inInnerHeader(second)) {
                work.accept(id);
            }
        }
        UUID third = UUID.randomUUID();
        while (!inCondition(third).isEmpty()) {
            work.accept(0);
        }
    }
}
