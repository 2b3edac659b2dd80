-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

CREATE PROCEDURE dbo.WorkOnce AS
BEGIN
  DECLARE @epoch bigint, @id bigint;
  UPDATE TOP (1) dbo.jobs SET status = 'claimed', @epoch = lease_epoch = lease_epoch + 1, @id = id WHERE status = 'new';
  UPDATE dbo.inventory SET quantity = 0, writer_epoch = @epoch WHERE writer_epoch < @epoch;
  UPDATE dbo.jobs SET status = 'done' WHERE id = @id AND lease_epoch = @epoch;
END
GO

-- expect: EpochNotFromClaim
CREATE PROCEDURE dbo.CountUp AS
BEGIN
  DECLARE @epoch bigint;
  UPDATE dbo.counters SET @epoch = n = n + 1;
  UPDATE dbo.inventory SET quantity = 0, writer_epoch = @epoch WHERE writer_epoch < @epoch;
END
GO
