-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT

-- The text is constant and writes no row.
-- expect: none
EXEC sp_msforeachtable "ALTER TABLE ? NOCHECK CONSTRAINT ALL";

-- expect: UnverifiableWrite
EXEC sp_msforeachtable "DELETE FROM ?";
