-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

-- A common table expression is never written: behind UPDATE, its name is the table's.
-- expect: MissingEpochPredicate
WITH inventory AS (SELECT * FROM stock_import)
UPDATE inventory SET quantity = 0 WHERE sku = :sku;

-- expect: MissingEpochPredicate
WITH inventory AS (SELECT * FROM stock_import)
DELETE FROM inventory WHERE sku = :sku;

WITH inventory AS (SELECT * FROM stock_import)
UPDATE product p SET stock = i.quantity FROM inventory i WHERE i.sku = p.sku;

WITH inventory AS (SELECT * FROM stock_import)
DELETE FROM inventory WHERE sku = :sku AND inventory.writer_epoch < :epoch;
