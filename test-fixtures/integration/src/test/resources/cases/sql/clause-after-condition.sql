-- dialect: auto
-- tables: inventory:writer_epoch:STRICT

-- Db2's isolation clause is not part of the last comparison.
-- expect: none
DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch WITH UR;

-- expect: MissingEpochPredicate
DELETE FROM inventory WHERE sku = :sku WITH UR;

-- Neither is the option of Oracle's inline view.
-- expect: none
DELETE FROM (SELECT * FROM inventory WHERE writer_epoch < :epoch WITH CHECK OPTION);

-- expect: MissingEpochPredicate
DELETE FROM (SELECT * FROM inventory WHERE quantity = 0 WITH CHECK OPTION);
