package cases.jdbctemplate;

import dev.fencing.runtime.FencingToken;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/** Methods of another class that hand an epoch on. */
final class Epochs {

    private Epochs() {}

    static void add(MapSqlParameterSource params, long epoch) {
        params.addValue("epoch", epoch);
    }

    static long of(FencingToken token) {
        return Objects.requireNonNull(token).epoch();
    }

    static Object[] row(String sku, long epoch) {
        return new Object[] {epoch, sku, epoch};
    }
}
