package bank;

import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.JobTable;
import dev.fencing.runtime.LeaseKeeper;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalPoolInterceptor;
import io.quarkus.agroal.DataSource;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;

@Singleton
public class Fencing implements AgroalPoolInterceptor {
    // Lets Fencing clear the session before other code borrows it.
    @Override
    public void onConnectionReturn(Connection connection) {
        try {
            // The pool's own connection does not pass this call on.
            connection.getMetaData().getConnection().endRequest();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Produces
    @Singleton
    static LeaseKeeper keeper(@DataSource("leases") AgroalDataSource pool) throws SQLException {
        return LeaseKeeper.of(Arbiter.of(pool, JobTable.of("fencing_lease")));
    }
}
