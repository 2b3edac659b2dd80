-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT

-- A write to a partitioned view reaches the table of every branch.
CREATE VIEW stock AS SELECT sku, epoch FROM archive UNION ALL SELECT sku, writer_epoch FROM inventory
GO
CREATE VIEW swapped AS SELECT sku, writer_epoch FROM archive UNION ALL SELECT writer_epoch, sku FROM inventory
GO
CREATE VIEW missing AS SELECT sku FROM archive EXCEPT SELECT sku FROM inventory
GO
CREATE VIEW sorted AS SELECT TOP 100 PERCENT * FROM inventory ORDER BY sku
GO

-- expect: MissingEpochPredicate
DELETE FROM stock WHERE sku = @sku;

-- expect: none
DELETE FROM stock WHERE sku = @sku AND epoch < @epoch;

-- expect: MissingEpochPredicate
DELETE FROM swapped WHERE writer_epoch < @epoch;

-- expect: none
DELETE FROM missing;

-- expect: MissingEpochPredicate
DELETE FROM sorted;
GO

-- A write also reaches the tables of the view's subqueries and CTEs, unless they aggregate or are unused.
CREATE VIEW derived AS SELECT * FROM (SELECT * FROM (SELECT * FROM inventory) a) b
GO
CREATE VIEW common AS WITH a AS (SELECT * FROM inventory), b AS (SELECT * FROM a) SELECT * FROM b
GO
CREATE VIEW totals AS
SELECT a.*, t.n FROM archive a JOIN (SELECT sku, COUNT(*) n FROM inventory GROUP BY sku) t ON t.sku = a.sku
GO
CREATE VIEW unused AS WITH a AS (SELECT * FROM inventory) SELECT * FROM archive WHERE sku IN (SELECT sku FROM a)
GO

-- expect: MissingEpochPredicate
DELETE FROM derived;

-- expect: MissingEpochPredicate
DELETE FROM common;

-- expect: none
UPDATE totals SET note = 'counted';

-- expect: none
DELETE FROM unused;
