package example.trap;

import dev.fencing.annotations.NonJobWriter;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.stereotype.Component;

@Component
@NonJobWriter(tables = "account", reason = "the web UI")
public class WriterOfStoreStore {
    private final SimpleJdbcInsert insert;

    WriterOfStoreStore(DataSource pool) {
        insert = new SimpleJdbcInsert(pool).withTableName("account");
    }

    public void reset() {
        insert.execute(Map.of("id", 1));
    }
}
