package store;

import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Repository;

/** Only Kotlin code of later modules calls this class. */
@Repository
public class InvoiceStore {
    private final JdbcTemplate jdbc;

    public InvoiceStore(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    public List<Long> unsent() {
        return jdbc.queryForList("SELECT id FROM invoice WHERE sent = 0", Long.class);
    }

    public void markSent(long id) {
        jdbc.update("UPDATE invoice SET sent = sent + 1 WHERE id = ?", id);
    }
}
