-- dialect: h2
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 4

UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id IN (SELECT id FROM jobs WHERE status = 'pending' ORDER BY run_at FETCH FIRST 1 ROWS ONLY FOR UPDATE) AND status = 'pending';

UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = ? AND status = 'pending' AND run_at <= CURRENT_TIMESTAMP();

UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND lease_expires_at < DATEADD('MINUTE', -5, CURRENT_TIMESTAMP);
UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND lease_expires_at < TIMESTAMPADD(MINUTE, -5, CURRENT_TIMESTAMP);

