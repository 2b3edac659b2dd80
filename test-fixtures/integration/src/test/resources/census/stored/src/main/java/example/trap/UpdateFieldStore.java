package example.trap;

import javax.sql.DataSource;
import org.springframework.jdbc.object.SqlUpdate;
import org.springframework.stereotype.Component;

@Component
public class UpdateFieldStore {
    private final SqlUpdate update;

    UpdateFieldStore(DataSource pool) {
        update = new SqlUpdate(pool, "UPDATE account SET balance = 0");
        update.compile();
    }

    public void reset() {
        update.update();
    }

    public String text() {
        return update.getSql();
    }
}
