-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

DECLARE @Epoch bigint;
UPDATE jobs SET @Epoch = lease_epoch = lease_epoch + 1, status = 'claimed' WHERE id = @Id AND status = 'pending';
GO

DECLARE @Epoch bigint;
UPDATE jobs SET lease_epoch = lease_epoch + 1, @Epoch = lease_epoch + 1, status = 'claimed' WHERE id = @Id AND status = 'pending';
GO

-- expect: UnfencedClaim
UPDATE jobs SET @Other = attempts = attempts + 1, status = 'claimed' WHERE id = @Id AND status = 'pending';
GO
