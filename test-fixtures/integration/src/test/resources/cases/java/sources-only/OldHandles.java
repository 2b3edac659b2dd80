package cases.sources;

import org.skife.jdbi.v2.DBI;
import org.skife.jdbi.v2.Handle;
import org.skife.jdbi.v2.sqlobject.Bind;
import org.skife.jdbi.v2.sqlobject.SqlQuery;
import org.skife.jdbi.v2.sqlobject.SqlUpdate;

/** JDBI as it was called before its third version. */
class OldHandles {

    private final DBI database;

    OldHandles(DBI database) {
        this.database = database;
    }

    // expect: UnfencedWrite
    int clear(Handle handle, String sku) {
        return handle.update("UPDATE inventory SET quantity = 0 WHERE sku = ?", sku);
    }

    // expect: UnfencedWrite
    int clearAll() {
        return database.withHandle(handle -> handle.createStatement("UPDATE inventory SET quantity = 0").execute());
    }

    // expect: UnverifiableSql
    void run(Handle handle, String text) {
        handle.execute(text);
    }

    interface Rows {

        // expect: UnfencedWrite
        @SqlUpdate("DELETE FROM inventory WHERE sku = :sku")
        int remove(@Bind("sku") String sku);

        // expect: UnverifiableSql
        @SqlUpdate
        int clear(@Bind("sku") String sku);

        // expect: none
        @SqlQuery
        int count(@Bind("sku") String sku);
    }
}
