-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

CREATE PROCEDURE dbo.a (@sku nvarchar(40), @epoch bigint = NULL, @rows int OUTPUT) WITH EXECUTE AS OWNER AS
BEGIN
  DECLARE @e bigint = @epoch, @n int = 0;
  DECLARE @f bigint;
  SET @f = @epoch;
  UPDATE dbo.inventory SET quantity = 0, writer_epoch = @e WHERE sku = @sku AND writer_epoch < @e;
  UPDATE dbo.inventory SET quantity = 0, writer_epoch = @f WHERE sku = @sku AND writer_epoch < @f;
  SELECT @rows = @@ROWCOUNT;
  EXEC sp_executesql N'UPDATE dbo.inventory SET quantity = 0, writer_epoch = @x WHERE writer_epoch < @x', N'@x bigint', @x = @epoch;
  EXEC sys.sp_executesql N'UPDATE dbo.inventory SET quantity = 0, writer_epoch = @x WHERE writer_epoch < @x', N'@x bigint', @epoch;
END;
GO
CREATE PROCEDURE dbo.b @claims dbo.claims READONLY AS
  -- expect: UnfencedInsert
  MERGE dbo.inventory AS t USING @claims AS s ON s.sku = t.sku
  WHEN MATCHED AND t.writer_epoch < s.epoch THEN UPDATE SET quantity = s.quantity, writer_epoch = s.epoch
  WHEN NOT MATCHED THEN INSERT (sku, quantity, writer_epoch) VALUES (s.sku, s.quantity, s.epoch);
GO
CREATE PROCEDURE dbo.c @epoch bigint AS
BEGIN TRY
  BEGIN TRAN;
  WITH low AS (SELECT * FROM dbo.inventory WHERE quantity < 0 AND writer_epoch < @epoch)
  UPDATE low SET quantity = 0, writer_epoch = @epoch;
  COMMIT;
END TRY
BEGIN CATCH
  IF @@TRANCOUNT > 0 ROLLBACK;
  THROW;
END CATCH;
GO
