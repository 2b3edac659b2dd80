-- dialect: sqlserver
-- tables: dbo.Inventory:WriterEpoch:STRICT
-- claimTables: dbo.Jobs:LeaseEpoch:State:Claimed:LeaseUntil

WITH next AS (
  SELECT TOP (1) j.Id, j.State, j.LeaseEpoch, j.LeaseUntil FROM dbo.Jobs j WITH (UPDLOCK, READPAST) WHERE j.State = 'Pending' ORDER BY j.RunAt
)
UPDATE next SET next.State = 'Claimed', next.LeaseEpoch = next.LeaseEpoch + 1, next.LeaseUntil = DATEADD(second, 30, SYSUTCDATETIME());
GO

WITH next AS (
  SELECT TOP (1) j.* FROM dbo.Jobs AS j WITH (UPDLOCK, READPAST) WHERE j.State = 'Pending' ORDER BY j.RunAt
)
UPDATE next SET State = 'Claimed', LeaseEpoch = LeaseEpoch + 1 OUTPUT inserted.Id, inserted.LeaseEpoch;
GO

WITH c AS (SELECT i.Quantity, i.WriterEpoch, r.Amount FROM dbo.Inventory i JOIN dbo.Reservation r ON r.Sku = i.Sku WHERE r.Id = @Id)
UPDATE c SET c.Quantity = c.Quantity - c.Amount, c.WriterEpoch = @Epoch WHERE c.WriterEpoch < @Epoch;
GO

-- The epoch that is compared is the stage's.
-- expect: MissingEpochPredicate
WITH c AS (SELECT i.Quantity, s.WriterEpoch FROM dbo.Inventory i JOIN dbo.Stage s ON s.Sku = i.Sku)
UPDATE c SET Quantity = 0 WHERE WriterEpoch < @Epoch;
GO

-- expect: MissingEpochPredicate
WITH c AS (SELECT * FROM dbo.Inventory i JOIN dbo.Stage s ON s.Sku = i.Sku)
UPDATE c SET Quantity = 0 WHERE WriterEpoch < @Epoch;
GO

-- expect: MissingEpochPredicate
WITH c AS (SELECT i.Quantity, i.Reserved AS WriterEpoch FROM dbo.Inventory i)
UPDATE c SET Quantity = 0 WHERE c.WriterEpoch < @Epoch;
GO

-- expect: MissingEpochPredicate
WITH c AS (SELECT i.Quantity, ROW_NUMBER() OVER (ORDER BY i.Sku) AS n FROM dbo.Inventory i)
DELETE FROM c WHERE c.n > 1;
GO

WITH c AS (SELECT i.Quantity, i.WriterEpoch, ROW_NUMBER() OVER (ORDER BY i.Sku) AS n FROM dbo.Inventory i)
DELETE FROM c WHERE c.n > 1 AND c.WriterEpoch < @Epoch;
GO
