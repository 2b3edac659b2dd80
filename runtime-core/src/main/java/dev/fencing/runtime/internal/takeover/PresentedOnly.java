package dev.fencing.runtime.internal.takeover;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;

/** A transaction that presents its epoch in a session variable, and takes no lock by which it could be found. */
record PresentedOnly(Connection connection, Dialect dialect, long epoch, boolean hasSnapshotIsolation)
        implements Marked {

    @Override
    public boolean failsOnChangedRows() throws SQLException {
        return hasSnapshotIsolation && connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
    }

    @Override
    public Marked again() throws SQLException {
        Jdbc.execute(connection, dialect.presentEpoch(), epoch);
        return this;
    }

    @Override
    public void remove(boolean mayBeStale) throws SQLException {
        Jdbc.execute(connection, dialect.withdrawEpoch());
    }
}
