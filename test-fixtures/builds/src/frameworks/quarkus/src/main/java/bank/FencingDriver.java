package bank;

import dev.fencing.runtime.FencingDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;

public class FencingDriver extends org.postgresql.Driver {
    @Override
    public Connection connect(String url, Properties properties) throws SQLException {
        Connection connection = super.connect(url, properties);
        return connection == null ? null : FencingDataSource.wrap(connection);
    }
}
