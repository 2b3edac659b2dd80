package example;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

class Tasks {
    JdbcTemplate jdbc;
    JdbcClient client;
    NamedParameterJdbcTemplate named;
    EntityManager entities;

    public int move(Status from, Status to) {
        return jdbc.update("UPDATE tasks SET status = ? WHERE status = ?", to.name(), from.name());
    }

    public int reap(String held, String free) {
        return client.sql("UPDATE tasks SET status = :free WHERE status = :held AND lease_expires_at < now()")
                .param("free", free)
                .param("held", held)
                .update();
    }

    public int purge(List<String> statuses) {
        return client.sql("DELETE FROM tasks WHERE status IN (:statuses)").param("statuses", statuses).update();
    }

    public int purge(Connection connection, Status status) throws SQLException {
        try (PreparedStatement delete = connection.prepareStatement("DELETE FROM tasks WHERE status = ?")) {
            delete.setString(1, status.name());
            return delete.executeUpdate();
        }
    }

    public int purgeByName(Status status) {
        return named.update("DELETE FROM tasks WHERE status = :status", Map.of("status", status.name()));
    }

    public int purgeBySource(Status status) {
        return named.update("DELETE FROM tasks WHERE status = :status", new MapSqlParameterSource().addValue("status", status.name()));
    }

    public int purgeEntities(Status status) {
        return entities.createQuery("DELETE FROM Task t WHERE t.status = :status").setParameter("status", status).executeUpdate();
    }

    // expect: UnfencedAcknowledgement
    public int purgeNatively(Status status) {
        return entities.createNativeQuery("DELETE FROM tasks WHERE status = :status").setParameter("status", status).executeUpdate();
    }

    public void withdraw(long id) {
        change(id, Status.PENDING, Status.CANCELLED);
        change(id, Status.FAILED, Status.CANCELLED);
    }

    private int change(long id, Status from, Status to) {
        return client.sql("UPDATE tasks SET status = ? WHERE id = ? AND status = ?").params(to.toString(), id, from.name()).update();
    }

    // One of the callers passes the held status.
    // expect: UnfencedAcknowledgement
    public int purgeRunning(Status status) {
        return jdbc.update("DELETE FROM tasks WHERE status = ?", status.name());
    }

    // expect: UnfencedAcknowledgement
    public int purgeRequested(Status status) {
        return jdbc.update("DELETE FROM tasks WHERE status = ?", status.name());
    }

    // expect: UnfencedAcknowledgement
    public int purgeReferenced(Status status) {
        return jdbc.update("DELETE FROM tasks WHERE status = ?", status.name());
    }

    // expect: UnfencedAcknowledgement
    public int purgeReassigned(Status status, boolean all) {
        status = all ? Status.RUNNING : status;
        return jdbc.update("DELETE FROM tasks WHERE status = ?", status.name());
    }

    // expect: UnfencedAcknowledgement
    @EventListener
    public void purgeOnEvent(Status status) {
        jdbc.update("DELETE FROM tasks WHERE status = ?", status.name());
    }

    // expect: UnfencedAcknowledgement
    public int purgeInRounds(Status status) {
        int rows = jdbc.update("DELETE FROM tasks WHERE status = ?", status.name());
        return rows > 0 ? rows : purgeInRounds(Status.RUNNING);
    }

    // expect: UnfencedAcknowledgement
    public int purgeInLoop(Status status) {
        return jdbc.update("DELETE FROM tasks WHERE status = ?", status.name());
    }

    // expect: UnfencedClaim
    public int start(long id, Status from, Status to) {
        return jdbc.update("UPDATE tasks SET status = ? WHERE id = ? AND status = ?", to.name(), id, from.name());
    }
}

class Upkeep {
    private static final String HELD = Status.RUNNING.name();

    Tasks tasks;

    public void tidy(Connection connection) throws SQLException {
        tasks.purge(connection, Status.DONE);
        tasks.purgeByName(Status.DONE);
        tasks.purgeBySource(Status.DONE);
        tasks.purgeEntities(Status.DONE);
        for (Status status : List.of(Status.FAILED, Status.CANCELLED)) {
            retry(status);
        }
        tasks.reap(HELD, "PENDING");
        tasks.purge(List.of("DONE", Status.FAILED.name()));
    }

    void retry(Status from) {
        tasks.move(from, Status.PENDING);
    }

    public Consumer<Status> tidyWrongly(Status requested) {
        tasks.purgeNatively(Status.PENDING);
        tasks.purgeRunning(Status.DONE);
        tasks.purgeRunning(Status.RUNNING);
        tasks.purgeRequested(Status.DONE);
        tasks.purgeRequested(requested);
        tasks.purgeReferenced(Status.DONE);
        tasks.purgeReassigned(Status.DONE, true);
        for (Status status : Status.values()) {
            if (status == Status.PENDING) {
                status = Status.DONE;
            }
            tasks.purgeInLoop(status);
        }
        tasks.purgeOnEvent(Status.DONE);
        tasks.purgeInRounds(Status.DONE);
        tasks.start(1, Status.PENDING, Status.RUNNING);
        return tasks::purgeReferenced;
    }
}
