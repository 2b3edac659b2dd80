-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND DATEDIFF(second, lease_expires_at, SYSUTCDATETIME()) > 0;
GO

-- In the same minute it may have time left.
-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND DATEDIFF(minute, lease_expires_at, SYSUTCDATETIME()) >= 0;
GO
