-- dialect: oracle
-- tables: inventory:writer_epoch:STRICT

CREATE OR REPLACE JAVA SOURCE NAMED "Shelves" AS
public class Shelves {
  // the shelf's stock
  static void clear(java.sql.Statement statement) throws Exception {
    -- expect: MissingEpochPredicate
    statement.execute("UPDATE inventory SET quantity = 0");

    -- expect: MissingEpochPredicate
    #sql { UPDATE inventory SET quantity = 1 };

  }
}
/
