package cases.jdbctemplate;

import dev.fencing.annotations.ExecutesSql;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;

/** Runs the statements of the classes that extend it. */
abstract class BaseDao {

    protected final NamedParameterJdbcTemplate named;

    protected BaseDao(NamedParameterJdbcTemplate named) {
        this.named = named;
    }

    protected int run(@ExecutesSql String sql, Map<String, ?> params) {
        return named.update(sql, params);
    }

    protected JdbcTemplate jdbc() {
        return named.getJdbcTemplate();
    }
}
