-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT

-- mysqldump puts the joins of a view in parentheses.
CREATE VIEW shelved AS SELECT i.sku, i.quantity FROM (inventory i JOIN shelves s ON (s.sku = i.sku));

-- expect: MissingEpochPredicate
UPDATE shelved SET quantity = 0;

-- The second sort key is a column, not a table.
CREATE VIEW ranked AS SELECT * FROM shops ORDER BY region, inventory;

-- expect: none
UPDATE ranked SET region = 'north';
