package warehouse;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.sql.Connection;
import lombok.Builder;
import lombok.Cleanup;
import lombok.Data;
import lombok.Getter;
import lombok.RequiredArgsConstructor;
import lombok.SneakyThrows;
import lombok.With;
import lombok.val;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.BeanPropertySqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;

class Commands {

    private JdbcTemplate jdbc;
    private NamedParameterJdbcTemplate named;

    @Builder(toBuilder = true)
    @With
    record Job(long id, @FencingEpoch long epoch) {}

    @lombok.Value
    @Builder
    static class Task {
        long id;
        FencingToken token;
    }

    @Data
    @Builder
    static class Row {
        private long id;
        private long epoch;
    }

    @lombok.Value
    static class Key {
        long id;
        long epoch;
    }

    @Getter
    @RequiredArgsConstructor
    enum Archive {
        MAIL("mail"),
        AUDIT("audit");
        private final String table;
    }

    @FencedWrite("stock")
    int remove(long id, @FencingEpoch long epoch) {
        return jdbc.update("DELETE FROM stock WHERE id = ? AND writer_epoch < ?", id, epoch);
    }

    // expect: none
    int ofTask(Task task) {
        val token = task.getToken();
        return remove(task.getId(), token.epoch());
    }

    // expect: none
    int ofCopy(Job job) {
        return remove(1, job.toBuilder().id(2).build().epoch());
    }

    // expect: none
    int ofWither(Job job) {
        return remove(1, job.withId(2).epoch());
    }

    // expect: EpochNotFromClaim
    int withBumped(Job job) {
        return remove(1, job.withEpoch(job.epoch() + 1).epoch());
    }

    // expect: EpochNotFromClaim
    int bumped(Job job) {
        return remove(1, job.toBuilder().epoch(job.epoch() + 1).build().epoch());
    }

    // expect: none
    int ofBuiltTask(FencingToken token) {
        return remove(1, Task.builder().id(1).token(token).build().getToken().epoch());
    }

    // expect: none
    @FencedWrite("stock")
    int bean(@FencingEpoch long epoch) {
        return named.update(
                "DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch",
                new BeanPropertySqlParameterSource(Row.builder().id(1).epoch(epoch).build()));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    int beanWithoutEpoch(@FencingEpoch long epoch) {
        return named.update(
                "DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch",
                new BeanPropertySqlParameterSource(Row.builder().id(epoch).build()));
    }

    // expect: none
    @FencedWrite("stock")
    int allArguments(long id, @FencingEpoch long epoch) {
        return named.update(
                "DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch",
                new BeanPropertySqlParameterSource(new Key(id, epoch)));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    int allArgumentsSwapped(long id, @FencingEpoch long epoch) {
        return named.update(
                "DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch",
                new BeanPropertySqlParameterSource(new Key(epoch, id)));
    }

    // expect: none
    int purge(Archive archive) {
        return jdbc.update("DELETE FROM " + archive.getTable());
    }

    // expect: FencedResultIgnored
    @SneakyThrows
    @FencedWrite("stock")
    void cleanup(Connection c, @FencingEpoch long epoch) {
        @Cleanup val s = c.prepareStatement("DELETE FROM stock WHERE id = ? AND writer_epoch < ?");
        s.setLong(1, 1);
        s.setLong(2, epoch);
        s.executeUpdate();
    }

    // expect: EpochNotFromClaim
    int builtWithoutTheEpoch(long id) {
        return remove(1, Job.builder().id(id).build().epoch());
    }
}
