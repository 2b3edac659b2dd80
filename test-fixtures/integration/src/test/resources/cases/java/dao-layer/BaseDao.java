package cases.daolayer;

import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/** What all DAOs share. */
abstract class BaseDao {

    protected final JdbcTemplate jdbc;
    private final String table;

    BaseDao(JdbcTemplate jdbc, String table) {
        this.jdbc = jdbc;
        this.table = table;
    }

    protected abstract String idColumn();

    int count() {
        return jdbc.queryForObject("SELECT count(*) FROM " + table, Integer.class);
    }

    List<String> ids() {
        return jdbc.queryForList("SELECT " + idColumn() + " FROM " + table, String.class);
    }

    int delete(String id) {
        // expect: UnfencedWrite
        return jdbc.update("DELETE FROM " + table + " WHERE " + idColumn() + " = ?", id);
    }
}
