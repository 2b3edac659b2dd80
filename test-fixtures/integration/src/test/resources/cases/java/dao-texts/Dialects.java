package cases.daotexts;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import org.springframework.jdbc.core.JdbcTemplate;

/** One statement for each database. */
class Dialects {

    interface Dialect {
        String zero();

        default String drop() {
            // expect: UnfencedWrite
            return "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
        }
    }

    private enum Known implements Dialect {
        POSTGRES {
            @Override
            public String zero() {
                return "UPDATE ONLY inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
            }
        },
        OTHER {
            @Override
            public String zero() {
                return "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
            }
        }
    }

    private final JdbcTemplate jdbc;
    private final Dialect dialect;

    Dialects(JdbcTemplate jdbc, boolean postgres) {
        this.jdbc = jdbc;
        this.dialect = postgres ? Known.POSTGRES : Known.OTHER;
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        // expect: UnverifiableSql
        return jdbc.update(dialect.zero(), token.epoch(), sku, token.epoch());
    }
}
