package example.trap;

import java.util.Map;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.stereotype.Component;

@Component
public class InsertFactoryStore {
    private final SimpleJdbcInsert accounts;
    private final SimpleJdbcInsert notes;

    InsertFactoryStore(DataSource pool) {
        accounts = into(pool, "account");
        notes = into(pool, "note");
    }

    private static SimpleJdbcInsert into(DataSource pool, String table) {
        return new SimpleJdbcInsert(pool).withTableName(table);
    }

    public void reset() {
        accounts.execute(Map.of("id", 1));
    }

    public void note() {
        notes.execute(Map.of("id", 1));
    }
}
