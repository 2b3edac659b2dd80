-- dialect: sqlserver
-- tables: dbo.Inventory:WriterEpoch:STRICT
-- claimTables: dbo.Jobs:LeaseEpoch:Status

BEGIN TRANSACTION
UPDATE dbo.Inventory SET Quantity = 0, WriterEpoch = @Epoch WHERE Sku = 'a' AND WriterEpoch < @Epoch
IF @@ROWCOUNT = 0
BEGIN
  ROLLBACK
  RAISERROR('update dbo.Inventory', 16, 1)
  RETURN
END
COMMIT
GO

CREATE PROCEDURE dbo.Claim @Worker nvarchar(50) AS
BEGIN
  SET NOCOUNT ON
  DECLARE @claimed TABLE (Id bigint, Epoch bigint)
  ;WITH due AS (
    SELECT TOP (1) Id, Status, LeaseEpoch, Lease_Expires_At, Worker
    FROM dbo.Jobs WITH (ROWLOCK, UPDLOCK, READPAST)
    WHERE Status = 'pending' AND RunAt <= SYSUTCDATETIME()
    ORDER BY Priority, RunAt
  )
  UPDATE due SET Status = 'claimed', LeaseEpoch = LeaseEpoch + 1, Worker = @Worker, Lease_Expires_At = DATEADD(SECOND, 30, SYSUTCDATETIME())
  OUTPUT inserted.Id, inserted.LeaseEpoch INTO @claimed (Id, Epoch)
  SELECT Id, Epoch FROM @claimed
END
GO

CREATE PROCEDURE dbo.Finish @Id bigint, @Epoch bigint, @Ok bit AS
  UPDATE dbo.Jobs SET Status = CASE @Ok WHEN 1 THEN 'done' ELSE 'failed' END WHERE Id = @Id AND LeaseEpoch = @Epoch
  RETURN @@ROWCOUNT
GO

DECLARE @id int
SELECT @id = Id FROM dbo.Inventory WHERE Sku = 'a'

-- expect: MissingEpochPredicate
UPDATE dbo.Inventory SET Quantity = 1 WHERE Id = @id
GO

ALTER TABLE dbo.Inventory SET (LOCK_ESCALATION = DISABLE);
ALTER TABLE dbo.Inventory REBUILD PARTITION = ALL;
CREATE STATISTICS s ON dbo.Inventory (Quantity);
UPDATE STATISTICS dbo.Inventory s;
DISABLE TRIGGER dbo.trg ON dbo.Inventory;
ENABLE TRIGGER dbo.trg ON dbo.Inventory;
GRANT SELECT, UPDATE ON dbo.Inventory TO app;
DENY DELETE ON OBJECT::dbo.Inventory TO app;
EXEC sp_addextendedproperty 'MS_Description', 'update inventory', 'SCHEMA', 'dbo', 'TABLE', 'Inventory';
GO

-- expect: UnfencedWrite
ALTER TABLE dbo.Stage SWITCH TO dbo.Inventory;
GO
