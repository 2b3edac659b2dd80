-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 5

UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND lease_expires_at < DATEADD(minute, -5, GETUTCDATE());

DELETE FROM jobs WHERE id IN (SELECT TOP (500) id FROM jobs WITH (READPAST, UPDLOCK) WHERE status = 'done');

;WITH old AS (SELECT TOP (500) * FROM jobs WHERE status = 'done' ORDER BY id) DELETE FROM old;

UPDATE j SET status = 'claimed', lease_epoch = j.lease_epoch + 1 OUTPUT inserted.id, inserted.lease_epoch
FROM jobs j JOIN (SELECT TOP (10) id FROM jobs WITH (ROWLOCK, READPAST, UPDLOCK) WHERE status = 'pending' ORDER BY id) n ON n.id = j.id;

UPDATE TOP (10) j WITH (ROWLOCK, READPAST) SET j.status = 'claimed', j.lease_epoch += 1 OUTPUT inserted.* FROM jobs AS j WHERE j.status = 'pending';
