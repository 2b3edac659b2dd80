-- dialect: sqlserver
-- tables: inventory
-- claimTables: jobs

-- expect: none
CREATE PROCEDURE take_0 AS
BEGIN
  DECLARE @v BIGINT;
  BEGIN TRAN;
  SELECT TOP (1) @v = id FROM jobs WITH (UPDLOCK, READPAST) WHERE status = 'pending';
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = @v;
  COMMIT;
END
GO

-- expect: UnfencedClaim
CREATE PROCEDURE take_1 AS
BEGIN
  DECLARE @v BIGINT;
  BEGIN TRAN;
  SELECT TOP (1) @v = id FROM jobs WHERE status = 'pending';
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = @v;
  COMMIT;
END
GO
