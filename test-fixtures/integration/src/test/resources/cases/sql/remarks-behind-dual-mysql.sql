-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT
-- writes: 2

-- expect in a script: UnfencedInsert
# Also where FROM DUAL might be Oracle's: update inventory set quantity = 0
INSERT INTO inventory (sku, quantity, writer_epoch) SELECT ?, ?, ? FROM DUAL WHERE NOT EXISTS (SELECT * FROM inventory WHERE sku = ?);

SELECT 1 # update inventory set quantity = 0
FROM dual;

-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE sku = sku; # delete from inventory

