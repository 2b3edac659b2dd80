-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT
-- claimTables: Jobs:LeaseEpoch:Status

-- The clock is the database's, whether it is read here or above.
CREATE PROCEDURE dbo.Claim @Worker sysname AS
BEGIN
  DECLARE @Now datetime2 = SYSUTCDATETIME(), @Id bigint;
  UPDATE TOP (1) Jobs WITH (READPAST)
     SET Status = 'claimed', Worker = @Worker, LeaseEpoch = LeaseEpoch + 1, Lease_Expires_At = DATEADD(SECOND, 30, @Now)
   WHERE Status = 'pending' OR (Status = 'claimed' AND Lease_Expires_At < @Now);
END
GO

DECLARE @Now datetime2;
SET @Now = SYSUTCDATETIME();
UPDATE Jobs SET Status = 'pending' WHERE Status = 'claimed' AND Lease_Expires_At < DATEADD(MINUTE, -5, @Now);
GO

CREATE PROCEDURE dbo.Reap @Now datetime2 AS

  -- The caller's clock may be ahead, which only ends the lease early.
  -- expect: none
  UPDATE Jobs SET Status = 'pending' WHERE Status = 'claimed' AND Lease_Expires_At < @Now;

GO

CREATE PROCEDURE dbo.ReapSoon AS
BEGIN
  DECLARE @Soon datetime2 = DATEADD(MINUTE, 5, SYSUTCDATETIME());

  -- expect: UnfencedAcknowledgement
  UPDATE Jobs SET Status = 'pending' WHERE Status = 'claimed' AND Lease_Expires_At < @Soon;

END
GO

CREATE PROCEDURE dbo.ReapTwice AS
BEGIN
  DECLARE @Now datetime2 = SYSUTCDATETIME();
  SET @Now = DATEADD(MINUTE, 5, @Now);

  -- expect: none
  UPDATE Jobs SET Status = 'pending' WHERE Status = 'claimed' AND Lease_Expires_At < @Now;

END
GO
