import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.annotations.NonJobWriter;
import dev.fencing.annotations.UnfencedWriteAllowed;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.sql.Connection;
import java.sql.SQLException;
import org.apache.ibatis.annotations.Update;
import org.springframework.jdbc.core.JdbcTemplate;

class Ledger {
    JdbcTemplate jdbc;
    EntityManager entities;

    @Entity
    @Table(name = "ledger")
    static class Entry {
        @Id
        long id;

        long total;
    }

    interface Mapper {
        @Update("UPDATE ledger SET total = #{total} WHERE id = #{id}")
        int set(long id, long total);
    }

    void add(Entry entry) {
        entities.persist(entry);
    }

    void reset(Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement("""
                UPDATE ledger
                   SET total = 0""")) {
            statement.executeUpdate();
        }
    }

    public void run(Connection connection) throws SQLException {
        connection.createStatement().execute(System.getenv("STATEMENT"));
    }

    @FencedWrite("inventory")
    int stock(String sku, @FencingEpoch long epoch) {
        return jdbc.update("INSERT INTO inventory (sku, writer_epoch) VALUES (?, ?)", sku, epoch);
    }

    @NonJobWriter(tables = "inventory", reason = "corrections")
    void correct() {
        jdbc.update("UPDATE inventory SET writer_epoch = writer_epoch + 1");
    }

    @UnfencedWriteAllowed(tables = "ledger", reason = "no longer needed")
    void nothing() {}

    void finish(long id) {
        jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ?", id);
    }
}
