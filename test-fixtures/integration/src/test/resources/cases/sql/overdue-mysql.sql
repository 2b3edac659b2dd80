-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND TIMESTAMPDIFF(SECOND, lease_expires_at, NOW()) > 60;

UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND DATEDIFF(NOW(), lease_expires_at) > 1;

-- Ahead of time.
-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND TIMESTAMPDIFF(SECOND, NOW(), lease_expires_at) > 60;

-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND TIMESTAMPDIFF(SECOND, lease_expires_at, NOW()) > -60;

-- Held for long, and perhaps still held.
-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND TIMESTAMPDIFF(SECOND, started_at, NOW()) > 60;
