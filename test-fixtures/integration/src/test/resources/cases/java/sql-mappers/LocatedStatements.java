package cases.mappers;

import org.jdbi.v3.sqlobject.locator.UseClasspathSqlLocator;
import org.jdbi.v3.sqlobject.statement.SqlQuery;
import org.jdbi.v3.sqlobject.statement.SqlUpdate;

/** Statements that JDBI looks for in files: what they write, nobody sees here. */
@UseClasspathSqlLocator
interface LocatedStatements {

    // expect: UnverifiableSql
    @SqlUpdate
    int clear(String sku);

    // expect: UnverifiableSql
    @SqlUpdate("clearShelf")
    int clearShelf(String shelf);

    String CLEAR_AISLE = "clearAisle";

    // expect: UnverifiableSql
    @SqlUpdate(CLEAR_AISLE)
    int clearAisle(String aisle);

    // expect: none
    @SqlQuery
    int count(String sku);

    @SqlUpdate("DELETE FROM shipment")
    int clearShipments();
}
