package example.trap;

import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.object.SqlUpdate;
import org.springframework.stereotype.Component;

@Component
public class OtherPoolStore extends SqlUpdate {
    OtherPoolStore(@Qualifier("archive") DataSource pool) {
        setDataSource(pool);
        setSql("UPDATE account SET balance = 0");
    }
}
