package dev.fencing.runtime.internal.fence;

import java.sql.Connection;
import java.sql.SQLException;

/** What the borrower has set on a connection. Remembering it saves asking the database in each transaction. */
final class ConnectionSettings {
    private int isolation = Connection.TRANSACTION_NONE;
    private boolean isChangedBySql;

    void isolation(int level) {
        isolation = level;
    }

    void changedBySql() {
        isChangedBySql = true;
    }

    boolean isChangedBySql() {
        return isChangedBySql;
    }

    boolean mayHaveOwnIsolation() {
        return isolation != Connection.TRANSACTION_NONE || isChangedBySql;
    }

    int isolation(Connection connection) throws SQLException {
        return isChangedBySql ? connection.getTransactionIsolation() : isolation;
    }
}
