CREATE TABLE inventory_new (PRIMARY KEY (sku)) AS SELECT * FROM inventory;
RENAME TABLE inventory TO inventory_old, inventory_new TO inventory;
DROP TABLE inventory_old;
