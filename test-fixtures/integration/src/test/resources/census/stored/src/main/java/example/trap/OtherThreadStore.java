package example.trap;

import java.util.Map;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.stereotype.Component;

/** Belongs to BadOtherThread. */
@Component
public class OtherThreadStore {
    @Autowired
    Executor executor;

    private final SimpleJdbcInsert insert;

    OtherThreadStore(DataSource pool) {
        insert = new SimpleJdbcInsert(pool).withTableName("account");
    }

    public void reset() {
        later(insert);
    }

    private void later(SimpleJdbcInsert what) {
        executor.execute(() -> what.execute(Map.of("id", 1)));
    }
}
