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
