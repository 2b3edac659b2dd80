-- dialect: sqlserver
-- tables: stock:writer_epoch:STRICT

-- expect: UnverifiableWrite
EXEC sp_MSforeachtable 'DELETE FROM ?'
GO

-- expect: UnverifiableWrite
EXEC sp_MSforeachtable @command1 = N'TRUNCATE TABLE ?', @whereand = 'AND o.name LIKE ''s%'''
GO

EXEC sp_MSforeachtable 'ALTER TABLE ? NOCHECK CONSTRAINT ALL'
GO

-- expect: MissingEpochPredicate
UPDATE OPENQUERY (SHOP, 'SELECT quantity FROM dbo.stock WHERE sku = ''A''') SET quantity = 0
GO

-- expect: MissingEpochPredicate
EXEC ('DELETE FROM dbo.stock WHERE sku = ?', 'A') AT SHOP
GO

-- expect: MissingEpochPredicate
DELETE FROM SHOP.warehouse.dbo.stock
GO

-- expect: MissingEpochPredicate
DELETE FROM dbo.stock FROM dbo.stock s JOIN dbo.gone g ON g.sku = s.sku
GO

-- expect: MissingEpochPredicate
UPDATE x SET quantity = 0 FROM (SELECT TOP 10 * FROM dbo.stock ORDER BY quantity) x
GO

UPDATE x SET quantity = 0, writer_epoch = @epoch FROM (SELECT TOP 10 * FROM dbo.stock WHERE writer_epoch < @epoch ORDER BY quantity) x
GO

-- expect: MissingEpochPredicate
DECLARE @sql nvarchar(max) = N''
SELECT @sql += N'UPDATE dbo.stock SET quantity = 0 WHERE sku = ''' + sku + N''';' FROM dbo.gone
EXEC sp_executesql @sql
GO

-- expect: UnverifiableSql
CREATE PROCEDURE dbo.run_sql @sql nvarchar(max) AS EXEC sp_executesql @sql
GO

-- expect: UnverifiableWrite
CREATE PROCEDURE dbo.wipe @t sysname AS
BEGIN
  DECLARE @s nvarchar(400) = CONCAT(N'DELETE FROM ', QUOTENAME(@t), N' WHERE 1 = 1')
  EXECUTE (@s)
END
GO

-- expect: MissingEpochPredicate
CREATE PROCEDURE dbo.nested @epoch bigint AS
BEGIN
  IF @epoch IS NULL SET @epoch = 9223372036854775807
  UPDATE dbo.stock SET quantity = 0
END
GO

-- expect: EpochNotFromClaim
CREATE PROCEDURE dbo.nested2 @epoch bigint AS
BEGIN
  SET @epoch = 9223372036854775807
  UPDATE dbo.stock SET quantity = 0, writer_epoch = @epoch WHERE writer_epoch < @epoch
END
GO

-- expect: UnfencedWrite
INSERT INTO dbo.stock_archive SELECT 1; TRUNCATE TABLE dbo.stock;
GO

-- expect: EpochNotFromClaim
INSERT dbo.stock (sku, writer_epoch) VALUES ('A', (SELECT MAX(writer_epoch) + 1 FROM dbo.stock))
GO

-- expect: IndirectWrite
CREATE TRIGGER dbo.v_upd ON dbo.v_stock INSTEAD OF UPDATE AS MERGE dbo.stock t USING inserted i ON i.sku = t.sku WHEN MATCHED THEN UPDATE SET quantity = i.quantity;
GO

