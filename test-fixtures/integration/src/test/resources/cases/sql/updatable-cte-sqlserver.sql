-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT

-- A CTE over one table can be written, and the table behind it is what changes.
-- expect: MissingEpochPredicate
WITH oldest AS (SELECT TOP (10) sku, quantity FROM dbo.inventory WHERE location = @location ORDER BY sku)
UPDATE oldest SET quantity = 0;

-- expect: MissingEpochPredicate
;WITH twice AS (SELECT sku, ROW_NUMBER() OVER (PARTITION BY sku ORDER BY sku) AS n FROM dbo.inventory)
DELETE FROM twice WHERE n > 1;

WITH oldest AS (SELECT TOP (10) sku, quantity, writer_epoch FROM dbo.inventory WHERE location = @location ORDER BY sku)
UPDATE oldest SET quantity = 0, writer_epoch = @epoch WHERE writer_epoch < @epoch;

-- The CTE reads inventory; another table is written.
WITH low AS (SELECT sku FROM dbo.inventory WHERE quantity < 5)
UPDATE r SET state = 'short' FROM dbo.reservation r JOIN low ON low.sku = r.sku;

WITH queue AS (SELECT TOP (1) * FROM dbo.reorder ORDER BY id)
DELETE FROM queue OUTPUT deleted.sku;

-- The condition also speaks of a column that the query makes up.
WITH d AS (
  SELECT *, ROW_NUMBER() OVER (PARTITION BY sku ORDER BY id DESC) AS rn FROM dbo.inventory
)
DELETE FROM d WHERE rn > 1 AND writer_epoch < @epoch;

-- expect: MissingEpochPredicate
WITH d AS (
  SELECT *, ROW_NUMBER() OVER (PARTITION BY sku ORDER BY id DESC) AS rn FROM dbo.inventory
)
DELETE FROM d WHERE rn > 1 OR writer_epoch < @epoch;

-- expect: MissingEpochPredicate
WITH d AS (
  SELECT *, ROW_NUMBER() OVER (PARTITION BY sku ORDER BY id DESC) AS rn FROM dbo.inventory
)
DELETE FROM d WHERE rn BETWEEN 2 AND 9 AND sku <> '';

-- What is called writer_epoch here is another column.
-- expect: MissingEpochPredicate
WITH d AS (SELECT sku, created_at AS writer_epoch FROM dbo.inventory)
DELETE FROM d WHERE sku <> '' AND writer_epoch < @epoch;

-- Of two tables, the one whose column is assigned is written.
WITH r AS (SELECT r.* FROM dbo.reservation r JOIN dbo.inventory i ON i.sku = r.sku WHERE i.quantity = 0)
UPDATE r SET state = 'short';

-- expect: MissingEpochPredicate
WITH r AS (SELECT r.state, i.quantity FROM dbo.reservation r JOIN dbo.inventory i ON i.sku = r.sku)
UPDATE r SET quantity = 0;

-- expect: MissingEpochPredicate
WITH r AS (SELECT r.state, dbo.inventory.quantity FROM dbo.reservation r JOIN dbo.inventory ON inventory.sku = r.sku)
UPDATE r SET quantity = 0;

-- expect: none
WITH r AS (SELECT r.* FROM dbo.reservation r JOIN (SELECT sku FROM dbo.inventory) i ON i.sku = r.sku)
UPDATE r SET state = 'short';

-- Every branch of a UNION ALL is written, and its columns are matched by position.
-- expect: MissingEpochPredicate
WITH u AS (SELECT * FROM dbo.archive UNION ALL SELECT * FROM dbo.inventory) DELETE FROM u;

-- expect: none
WITH u AS (SELECT * FROM dbo.archive UNION ALL SELECT * FROM dbo.inventory) DELETE FROM u WHERE writer_epoch < @epoch;

-- expect: MissingEpochPredicate
WITH u AS (SELECT sku, writer_epoch FROM dbo.archive UNION ALL SELECT writer_epoch, sku FROM dbo.inventory)
DELETE FROM u WHERE writer_epoch < @epoch;

-- A column list renames by position too.
-- expect: MissingEpochPredicate
WITH c (sku, writer_epoch) AS (SELECT sku, created_at FROM dbo.inventory) DELETE FROM c WHERE writer_epoch < @epoch;

-- expect: none
WITH c (id, writer_epoch) AS (SELECT sku, writer_epoch FROM dbo.inventory) DELETE FROM c WHERE writer_epoch < @epoch;
