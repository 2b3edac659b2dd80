package example.trap;

import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.SimpleJdbcCall;
import org.springframework.stereotype.Component;

@Component
public class CallFieldStore {
    private final SimpleJdbcCall call;

    CallFieldStore(DataSource pool) {
        call = new SimpleJdbcCall(pool).withProcedureName("close_year");
    }

    public void reset() {
        call.execute();
    }
}
