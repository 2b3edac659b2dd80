-- Move the items that only the north warehouse has.
INSERT INTO inventory (sku, quantity)
SELECT sku, quantity
  FROM inventory_north
 WHERE sku NOT IN (SELECT sku FROM inventory);

DROP TABLE inventory_north;
