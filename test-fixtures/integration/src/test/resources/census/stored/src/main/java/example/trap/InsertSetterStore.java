package example.trap;

import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.stereotype.Component;

@Component
public class InsertSetterStore {
    private SimpleJdbcInsert insert;

    @Autowired
    void setPool(DataSource pool) {
        insert = new SimpleJdbcInsert(pool);
        insert.setTableName("account");
    }

    public void reset() {
        insert.executeAndReturnKey(Map.of("id", 1));
    }
}
