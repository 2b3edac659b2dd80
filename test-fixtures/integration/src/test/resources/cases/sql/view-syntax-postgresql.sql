-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

CREATE VIEW compared AS SELECT sku, quantity, shelf IS DISTINCT FROM bin AS moved FROM inventory;

-- expect: MissingEpochPredicate
UPDATE compared SET quantity = 0;

CREATE VIEW checked AS SELECT * FROM inventory WITH LOCAL CHECK OPTION;

-- expect: MissingEpochPredicate
UPDATE checked SET quantity = 0;

CREATE VIEW wrapped AS ((SELECT * FROM inventory WHERE quantity > 0)) WITH CHECK OPTION;

-- expect: MissingEpochPredicate
UPDATE wrapped SET quantity = 0;

-- The comma in the array does not start another action.
-- expect: UnverifiableSql
ALTER TABLE inventory ALTER history TYPE bigint[] USING ARRAY[history, writer_epoch];

-- PostgreSQL cannot write through a UNION, so the view's first table is not written.
CREATE VIEW combined AS (SELECT * FROM inventory) UNION (SELECT * FROM archive);

-- expect: none
UPDATE combined SET quantity = 0;
