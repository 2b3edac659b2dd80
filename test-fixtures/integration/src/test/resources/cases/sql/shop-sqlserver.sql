-- dialect: sqlserver
-- tables: Stock:WriterEpoch:STRICT,dbo.OrderLine:WriterEpoch:REENTRANT
-- claimTables: dbo.JobQueue:LeaseEpoch:Status:Processing:LeaseUntil

/****** Object:  StoredProcedure [dbo].[usp_TakeStock]    Script Date: 12.03.2024 09:12:11 ******/
IF OBJECT_ID(N'[dbo].[usp_TakeStock]', N'P') IS NOT NULL
    DROP PROCEDURE [dbo].[usp_TakeStock];
GO
SET ANSI_NULLS ON
GO
CREATE PROCEDURE [dbo].[usp_TakeStock]
    (@Sku varchar(40), @Amount int, @WriterEpoch bigint, @Left int = NULL OUTPUT)
WITH EXECUTE AS OWNER
AS
BEGIN
    SET NOCOUNT ON
    DECLARE @rc int
    UPDATE [dbo].[Stock] WITH (ROWLOCK, UPDLOCK)
       SET @Left = [Quantity] = [Quantity] - @Amount, [WriterEpoch] = @WriterEpoch
     WHERE [Sku] = @Sku AND [WriterEpoch] < @WriterEpoch
    SELECT @rc = @@ROWCOUNT
    IF @rc = 0 RAISERROR ('UPDATE Stock was refused for %s', 16, 1, @Sku)
    RETURN @rc
END
GO

-- expect: MissingEpochPredicate
CREATE PROCEDURE dbo.usp_Recount AS
SET XACT_ABORT ON
DECLARE @sku varchar(40), @n int
DECLARE c CURSOR LOCAL FAST_FORWARD FOR SELECT Sku, COUNT(*) FROM dbo.Shelf GROUP BY Sku
OPEN c
FETCH NEXT FROM c INTO @sku, @n
WHILE @@FETCH_STATUS = 0
BEGIN
    UPDATE dbo.Stock SET Quantity = @n WHERE Sku = @sku
    FETCH NEXT FROM c INTO @sku, @n
END
CLOSE c
DEALLOCATE c
GO

-- A value read now is not that of the claim.
-- expect: EpochNotFromClaim
CREATE PROCEDURE dbo.usp_Touch @job int, @sku varchar(40) AS
BEGIN
    DECLARE @e bigint
    SELECT @e = LeaseEpoch FROM dbo.JobQueue WHERE Id = @job
    UPDATE dbo.Stock SET TouchedAt = SYSUTCDATETIME(), WriterEpoch = @e WHERE Sku = @sku AND WriterEpoch < @e
END
GO

CREATE PROCEDURE dbo.usp_Touch2 @job int, @sku varchar(40), @token bigint AS
BEGIN
    DECLARE @e bigint = @token
    UPDATE dbo.Stock SET TouchedAt = SYSUTCDATETIME(), WriterEpoch = @e WHERE Sku = @sku AND WriterEpoch < @e
END
GO

UPDATE TOP (1) q
   SET q.Status = 'Processing', q.LeaseEpoch += 1, q.LeaseUntil = DATEADD(minute, 5, SYSUTCDATETIME())
OUTPUT inserted.Id, inserted.LeaseEpoch, inserted.Payload
  FROM dbo.JobQueue AS q WITH (READPAST, UPDLOCK, ROWLOCK)
 WHERE q.Status = 'New'
GO

-- expect: UnfencedAcknowledgement
DELETE TOP (1) FROM dbo.JobQueue WITH (READPAST) OUTPUT deleted.Payload
GO

-- expect: UnfencedAcknowledgement
UPDATE dbo.JobQueue SET LeaseUntil = DATEADD(minute, 5, GETUTCDATE()) WHERE Id = @id AND Status = 'Processing'
GO

UPDATE dbo.JobQueue SET Status = 'New', LeaseUntil = NULL WHERE Status = 'Processing' AND LeaseUntil < GETUTCDATE()
GO

-- expect: MissingEpochPredicate
UPDATE ol SET ol.Price = p.Price
FROM dbo.OrderLine ol
CROSS APPLY (SELECT TOP 1 Price FROM dbo.Price pr WHERE pr.Sku = ol.Sku ORDER BY ValidFrom DESC) p
GO

UPDATE ol SET ol.Price = p.Price, ol.WriterEpoch = @epoch
FROM dbo.OrderLine ol
CROSS APPLY (SELECT TOP 1 Price FROM dbo.Price pr WHERE pr.Sku = ol.Sku ORDER BY ValidFrom DESC) p
WHERE ol.WriterEpoch <= @epoch
GO

-- expect: MissingEpochPredicate
DELETE ol FROM dbo.OrderLine AS ol LEFT JOIN dbo.[Order] o ON o.Id = ol.OrderId WHERE o.Id IS NULL
GO

DELETE #OrderLine
DELETE FROM dbo.OrderLineArchive WHERE OrderId < 100
GO

-- expect: MissingEpochPredicate
DELETE dbo.OrderLine
GO

-- expect: MissingEpochPredicate
INSERT INTO dbo.StockLog (Sku, Was)
SELECT Sku, Quantity FROM (UPDATE dbo.Stock SET Quantity = 0 OUTPUT deleted.Sku, deleted.Quantity) AS x (Sku, Quantity)
GO

INSERT INTO dbo.Stock (Sku, Quantity, WriterEpoch) OUTPUT inserted.Id VALUES (N'A''1', 4, DEFAULT)
GO

-- expect: EpochNotAdvanced
CREATE TRIGGER dbo.x ON dbo.Nothing AFTER INSERT AS SELECT 1
GO
CREATE PROCEDURE dbo.add_stock @Sku varchar(40) AS INSERT dbo.Stock (Sku) VALUES (@Sku)
GO

-- expect: UnfencedWrite
ALTER TABLE dbo.Stock_Staging SWITCH TO dbo.Stock
GO

-- expect: EpochColumnChanged
ALTER TABLE dbo.Stock DROP CONSTRAINT DF_Stock_WriterEpoch, COLUMN WriterEpoch
GO

EXEC sys.sp_addextendedproperty @name = N'MS_Description', @value = N'UPDATE Stock only by usp_TakeStock', @level0type = N'SCHEMA', @level0name = N'dbo'
GO

-- expect: IndirectWrite
ALTER TABLE [dbo].[OrderLine] WITH CHECK ADD CONSTRAINT [FK_OrderLine_Order] FOREIGN KEY([OrderId])
REFERENCES [dbo].[Order] ([Id])
ON DELETE CASCADE
GO
ALTER TABLE [dbo].[OrderLine] CHECK CONSTRAINT [FK_OrderLine_Order]
GO

-- expect: MissingEpochPredicate
IF EXISTS (SELECT 1 FROM dbo.Stock WHERE Quantity < 0)
    UPDATE dbo.Stock SET Quantity = 0 WHERE Quantity < 0
ELSE
    PRINT 'nothing to UPDATE in Stock'
GO

-- expect: MissingEpochPredicate
BEGIN TRAN; UPDATE dbo.Stock SET Quantity = 0; ROLLBACK;
GO
