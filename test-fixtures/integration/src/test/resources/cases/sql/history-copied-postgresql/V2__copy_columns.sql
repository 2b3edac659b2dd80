CREATE TABLE inventory_new AS SELECT sku, quantity, writer_epoch FROM inventory WHERE quantity >= 0;
DROP TABLE inventory;
ALTER TABLE inventory_new RENAME TO inventory;
ALTER TABLE inventory ALTER COLUMN writer_epoch SET NOT NULL;
