-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

-- An expression that starts with CASE and ends with END need not be one CASE. This one may delete from inventory.
-- expect: UnverifiableSql
DO $$ BEGIN
  EXECUTE CASE WHEN a THEN 'DELETE FROM ' ELSE 'TRUNCATE ' END || CASE WHEN b THEN 'inventory' ELSE 'stage' END;
END $$;

-- expect: MissingEpochPredicate
DELETE FROM inventory WHERE CASE WHEN a THEN writer_epoch < :epoch ELSE false END || CASE WHEN b THEN true ELSE false END;
