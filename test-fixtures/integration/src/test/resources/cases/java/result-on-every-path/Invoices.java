package billing;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.EntityManager;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

class Invoices {
    private JdbcTemplate jdbc;
    private EntityManager entities;

    @FencedWrite("invoice")
    int pay(long id, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE invoice SET paid = true, writer_epoch = ? WHERE id = ? AND writer_epoch < ?", epoch, id, epoch);
    }

    @FencedWrite("invoice")
    int[] payAll(List<Long> ids, @FencingEpoch long epoch) {
        List<Object[]> rows = ids.stream().map(id -> new Object[] {epoch, id, epoch}).toList();
        return jdbc.batchUpdate("UPDATE invoice SET paid = true, writer_epoch = ? WHERE id = ? AND writer_epoch < ?", rows);
    }

    @FencedWrite("invoice")
    int cancel(long id, @FencingEpoch long epoch) {
        return entities.createNativeQuery("DELETE FROM invoice WHERE id = ?1 AND writer_epoch < ?2").setParameter(1, id).setParameter(2, epoch).executeUpdate();
    }
}
