-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT,stock:writer_epoch:STRICT

-- A write through a view must be fenced for every table that it reaches, by every route.
CREATE VIEW both_fenced AS SELECT sku, writer_epoch FROM inventory UNION ALL SELECT sku, writer_epoch FROM stock
GO
CREATE VIEW first_fenced AS SELECT sku, writer_epoch FROM inventory UNION ALL SELECT sku, created FROM stock
GO
CREATE VIEW twice AS SELECT sku, writer_epoch FROM inventory UNION ALL SELECT sku, created FROM inventory
GO
CREATE VIEW shadowed AS
WITH inventory AS (SELECT sku, created AS writer_epoch FROM dbo.inventory) SELECT * FROM inventory
GO
CREATE VIEW joined AS SELECT i.writer_epoch, s.n FROM inventory i JOIN stock s ON s.sku = i.sku
GO

-- expect: none
DELETE FROM both_fenced WHERE writer_epoch < @epoch;

-- expect: MissingEpochPredicate
DELETE FROM first_fenced WHERE writer_epoch < @epoch;

-- expect: MissingEpochPredicate
DELETE FROM twice WHERE writer_epoch < @epoch;

-- expect: MissingEpochPredicate
DELETE FROM shadowed WHERE writer_epoch < @epoch;

-- expect: MissingEpochPredicate
UPDATE joined SET n = 1, writer_epoch = @epoch WHERE writer_epoch < @epoch;
