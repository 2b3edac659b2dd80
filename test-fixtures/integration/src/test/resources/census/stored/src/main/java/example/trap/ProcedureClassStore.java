package example.trap;

import java.util.Map;
import javax.sql.DataSource;
import org.springframework.jdbc.object.StoredProcedure;
import org.springframework.stereotype.Component;

@Component
public class ProcedureClassStore extends StoredProcedure {
    ProcedureClassStore(DataSource pool) {
        super(pool, "close_year");
    }

    public void reset() {
        execute(Map.of());
    }
}
