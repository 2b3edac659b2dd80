package example;

import org.jdbi.v3.sqlobject.statement.SqlUpdate;

interface Stock {
    // expect: UnverifiableSql
    @SqlUpdate
    int reset(long epoch);
}
