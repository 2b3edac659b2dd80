package warehouse;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

class Origins {

    private static final int ID = 1;
    private static final int EPOCH = ID + 1;
    private static final int COUNT = 2;

    private StockDao dao;
    private JdbcTemplate jdbc;
    private JdbcClient client;
    private NamedParameterJdbcTemplate named;
    private Clock clock;
    private long lastEpoch;

    interface Columns {
        int KEY = 1;
        int FENCE = 2;
    }

    record Command(long id, FencingToken token) {
        long epoch() {
            return token.epoch();
        }
    }

    record Job(long id, @FencingEpoch long epoch) {
        static Job of(long id, @FencingEpoch long epoch) {
            return new Job(id, epoch);
        }
    }

    record Envelope(String source, Job job) {}

    record Key(long id, long epoch) {}

    interface Context {
        long epoch();
    }

    // expect: none
    @FencedWrite("stock")
    int constants(Connection c, long id, @FencingEpoch long epoch) throws SQLException {
        try (var s = c.prepareStatement("DELETE FROM stock WHERE id = ? AND writer_epoch < ?")) {
            s.setLong(ID, id);
            s.setLong(EPOCH, epoch);
            return s.executeUpdate();
        }
    }

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    int swapped(Connection c, long id, @FencingEpoch long epoch) throws SQLException {
        try (var s = c.prepareStatement("DELETE FROM stock WHERE id = ? AND writer_epoch < ?")) {
            s.setLong(Columns.FENCE, id);
            s.setLong(Columns.KEY, epoch);
            return s.executeUpdate();
        }
    }

    // expect: none
    @FencedWrite("stock")
    int countedBack(Connection c, long id, @FencingEpoch long epoch) throws SQLException {
        try (var s = c.prepareStatement("DELETE FROM stock WHERE id = ? AND writer_epoch < ?")) {
            s.setLong(COUNT - 1, id);
            s.setLong(COUNT, epoch);
            return s.executeUpdate();
        }
    }

    // expect: none
    @FencedWrite("stock")
    int withTimeout(Connection c, long id, @FencingEpoch long epoch) throws SQLException {
        try (var s = c.prepareStatement("DELETE FROM stock WHERE id = ? AND writer_epoch < ?")) {
            s.setQueryTimeout(5);
            int i = 1;
            s.setLong(i, id);
            i += 1;
            s.setLong(i, epoch);
            return s.executeUpdate();
        }
    }

    // expect: none
    int ofNewCommand(FencingToken token) {
        Command command = new Command(1, token);
        return dao.remove(command.id(), command.epoch());
    }

    // expect: none
    int nested(Envelope envelope) {
        return dao.remove(1, envelope.job().epoch());
    }

    // expect: none
    int nestedAndNew(@FencingEpoch long epoch) {
        var envelope = new Envelope("queue", Job.of(1, epoch));
        return dao.remove(1, envelope.job().epoch());
    }

    // expect: EpochNotFromClaim
    int wrongComponent(Envelope envelope) {
        return dao.remove(1, envelope.job().id());
    }

    // expect: none
    int pattern(Object message) {
        if (!(message instanceof Job job)) {
            return 0;
        }
        return dao.remove(job.id(), job.epoch());
    }

    // expect: none
    int fromMap(Map<String, Job> jobs) {
        return dao.remove(1, jobs.get("a").epoch());
    }

    // expect: none
    boolean fromEntries(Map<Long, FencingToken> tokens) {
        for (var entry : tokens.entrySet()) {
            if (dao.remove(entry.getKey(), entry.getValue().epoch()) == 0) {
                return false;
            }
        }
        return true;
    }

    // expect: none
    int fromOptional(Optional<Job> job) {
        return dao.remove(1, job.map(Job::epoch).orElseThrow());
    }

    // expect: none
    int mappedTwice(Optional<Envelope> envelope) {
        return envelope.map(Envelope::job).map(job -> dao.remove(job.id(), job.epoch())).orElse(0);
    }

    // expect: EpochNotFromClaim
    int withDefault(Optional<Job> job) {
        return dao.remove(1, job.map(Job::epoch).orElse(Long.MAX_VALUE));
    }

    // expect: EpochNotFromClaim
    int maximum(@FencingEpoch long epoch) {
        return dao.remove(1, Math.max(epoch, lastEpoch));
    }

    // expect: EpochNotFromClaim
    int incremented(FencingToken token) {
        return dao.remove(1, Optional.of(token.epoch()).map(e -> e + 1).get());
    }

    // expect: EpochNotFromClaim
    int ofContext(Context context) {
        return dao.remove(1, context.epoch());
    }

    // expect: EpochNotFromClaim
    int inCatch(Connection c, FencingToken token) {
        long e = token.epoch();
        try {
            c.commit();
        } catch (SQLException x) {
            e = clock.millis();
        }
        return dao.remove(1, e);
    }

    private int outer(long id, long epoch) {
        return inner(epoch, id);
    }

    private int inner(long epoch, long id) {
        return dao.remove(id, epoch);
    }

    // expect: none
    int helpers(Job job) {
        return outer(job.id(), job.epoch());
    }

    // expect: EpochNotFromClaim
    int helpersSwapped(Job job) {
        return outer(job.epoch(), job.id());
    }

    int removeSecond(@FencingEpoch long epoch) {
        return dao.remove(2, epoch);
    }

    // expect: UnverifiableEpoch
    int clockByReference() {
        return Optional.of(clock.millis()).map(this::removeSecond).orElse(0);
    }

    // expect: none
    int epochByReference(Optional<FencingToken> token) {
        return token.map(FencingToken::epoch).map(this::removeSecond).orElse(0);
    }

    // expect: none
    @FencedWrite("stock")
    int recordSource(long id, @FencingEpoch long epoch) {
        return client.sql("DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch")
                .paramSource(new Key(id, epoch))
                .update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    int recordSourceSwapped(long id, @FencingEpoch long epoch) {
        return client.sql("DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch")
                .paramSource(new Key(epoch, id))
                .update();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("stock")
    int merged(long id, @FencingEpoch long epoch) {
        Map<String, Long> values = new HashMap<>(Map.of("id", id, "epoch", epoch));
        values.merge("epoch", 1L, Long::sum);
        return named.update("DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch", values);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("stock")
    int overridden(Map<String, Object> extra, @FencingEpoch long epoch) {
        Map<String, Object> values = new HashMap<>();
        values.put("epoch", epoch);
        values.putAll(extra);
        return named.update("DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch", values);
    }

    // expect: none
    @FencedWrite("stock")
    int overriding(Map<String, Object> extra, @FencingEpoch long epoch) {
        Map<String, Object> values = new HashMap<>(extra);
        values.put("epoch", epoch);
        return named.update("DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch", values);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    int onlyIfAbsent(Map<String, Object> values, @FencingEpoch long epoch) {
        values.putIfAbsent("epoch", epoch);
        return named.update("DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch", values);
    }

    // expect: none
    @FencedWrite("stock")
    int localEnum(boolean all, @FencingEpoch long epoch) {
        enum Scope {
            ALL,
            EMPTY
        }
        Scope scope = all ? Scope.ALL : Scope.EMPTY;
        return jdbc.update(
                "DELETE FROM stock WHERE writer_epoch < ?"
                        + switch (scope) {
                            case ALL -> "";
                            case EMPTY -> " AND quantity = 0";
                        },
                epoch);
    }

    // expect: none
    @FencedWrite("stock")
    int localRecord(long id, @FencingEpoch long epoch) {
        record Row(long id, long epoch) {}
        Row row = new Row(id, epoch);
        return jdbc.update(
                "DELETE FROM stock WHERE id = ? AND writer_epoch < ?", row.id(), row.epoch());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    int localRecordSwapped(long id, @FencingEpoch long epoch) {
        record Row(long id, long epoch) {}
        Row row = new Row(epoch, id);
        return jdbc.update(
                "DELETE FROM stock WHERE id = ? AND writer_epoch < ?", row.id(), row.epoch());
    }

    static class Next {
        private final long id;
        private final long epoch;

        Next(long id, long epoch) {
            this.id = id;
            this.epoch = epoch + 1;
        }

        public long getEpoch() {
            return epoch;
        }
    }

    // expect: EpochNotFromClaim
    int changedByConstructor(@FencingEpoch long epoch) {
        return dao.remove(1, new Next(1, epoch).getEpoch());
    }

    static class Form {
        long epoch;

        public long getEpoch() {
            return epoch;
        }

        void setEpoch(long epoch) {
            this.epoch = epoch;
        }

        void advance() {
            epoch++;
        }
    }

    // expect: none
    int bySetter(@FencingEpoch long epoch) {
        Form form = new Form();
        form.setEpoch(epoch);
        return dao.remove(1, form.getEpoch());
    }

    // expect: none
    int byField(@FencingEpoch long epoch) {
        Form form = new Form();
        form.epoch = epoch;
        return dao.remove(1, form.epoch);
    }

    // expect: EpochNotFromClaim
    int fieldOverwritten(@FencingEpoch long epoch) {
        Form form = new Form();
        form.setEpoch(epoch);
        form.epoch = clock.millis();
        return dao.remove(1, form.getEpoch());
    }

    // expect: EpochNotFromClaim
    int changedByMethod(@FencingEpoch long epoch) {
        Form form = new Form();
        form.setEpoch(epoch);
        form.advance();
        return dao.remove(1, form.getEpoch());
    }

    static class Later extends Next {
        Later(long epoch) {
            super(1, epoch);
        }
    }

    // expect: EpochNotFromClaim
    int changedBySuperclass(@FencingEpoch long epoch) {
        return dao.remove(1, new Later(epoch).getEpoch());
    }
}
