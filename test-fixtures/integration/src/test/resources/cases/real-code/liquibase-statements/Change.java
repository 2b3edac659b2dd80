package example;

import liquibase.database.Database;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.DeleteStatement;
import liquibase.statement.core.InsertStatement;
import liquibase.statement.core.UpdateStatement;
import liquibase.structure.core.Table;

class Change {
    private static final String NOTES = "SUPPLIER_NOTE";

    protected Database database;

    SqlStatement[] others() {
        // expect: none
        String suppliers = database.correctObjectName("SUPPLIER", Table.class);
        return new SqlStatement[] {
            new InsertStatement(null, null, suppliers),
            new DeleteStatement(null, null, database.correctObjectName(NOTES, Table.class)),
            new UpdateStatement(null, null, database.escapeTableName(null, null, "carrier"))
        };
    }

    SqlStatement update() {
        // expect: UnfencedWrite
        return new UpdateStatement(null, null, database.correctObjectName("INVENTORY", Table.class));
    }

    SqlStatement delete() {
        // expect: UnfencedWrite
        return new DeleteStatement(null, null, "inventory");
    }

    SqlStatement insert() {
        // expect: UnfencedWrite
        return new InsertStatement(null, null, database.escapeTableName(null, null, "inventory"));
    }

    SqlStatement any(String table) {
        // expect: UnverifiableWrite
        return new DeleteStatement(null, null, database.correctObjectName(table, Table.class));
    }

    SqlStatement prefixed(String prefix) {
        // expect: UnverifiableWrite
        return new UpdateStatement(null, null, prefix + "tory");
    }
}
