-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT

-- expect in a script: UnfencedInsert
INSERT INTO inventory (writer_epoch, sku) SELECT TOP (10) PERCENT WITH TIES @epoch, sku FROM staging ORDER BY sku;

-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, writer_epoch) SELECT sku, writer_epoch = @epoch FROM staging;

-- expect: EpochNotFromClaim
INSERT INTO inventory (writer_epoch, sku) SELECT TOP 10 PERCENT 7, sku FROM staging;
