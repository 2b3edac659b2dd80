-- dialect: oracle
-- tables: inventory:writer_epoch:STRICT

-- A collection stands in a column of the row: to change it is to write the row.
-- expect: MissingEpochPredicate
UPDATE TABLE (SELECT i.bins FROM inventory i WHERE i.sku = :sku) b SET b.quantity = 0 WHERE b.bin = :bin;

-- expect: MissingEpochPredicate
UPDATE THE (SELECT bins FROM inventory WHERE sku = :sku) SET quantity = 0;

-- expect: MissingEpochPredicate
DELETE FROM TABLE (SELECT bins FROM inventory WHERE sku = :sku) b WHERE b.quantity = 0;

-- The collection of another table.
UPDATE TABLE (SELECT o.lines FROM orders o WHERE o.id = :id) l SET l.quantity = 0;

SELECT b.quantity FROM inventory i, TABLE (i.bins) b;
