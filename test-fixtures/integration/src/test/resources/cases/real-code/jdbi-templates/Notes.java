package example;

import org.jdbi.v3.sqlobject.statement.SqlUpdate;

interface Notes {
    // expect: none
    @SqlUpdate
    @SuppressWarnings("unused")
    void clear();

    // expect: UnverifiableSql
    @SqlUpdate
    void inherited();

    // expect: UnverifiableSql
    @SqlUpdate
    void delegating();
}
