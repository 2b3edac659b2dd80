-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status:RUNNING:lease_expires_at:id
-- writes: 11

UPDATE jobs SET status = 'RUNNING', lease_epoch = lease_epoch + 1, lease_expires_at = now() + interval '1 minute'
 WHERE id = :id AND status = 'PENDING';

-- UPLOADING is not declared, but the holder stores it and the reaper expires it.
UPDATE jobs SET status = 'UPLOADING' WHERE id = :id AND lease_epoch = :epoch AND status = 'RUNNING';
UPDATE jobs SET status = 'PENDING' WHERE status IN ('RUNNING', 'UPLOADING') AND lease_expires_at < now();
UPDATE jobs SET status = 'DONE' WHERE id = :id AND lease_epoch = :epoch AND status = 'UPLOADING';

-- expect in a script: UnfencedAcknowledgement
UPDATE jobs SET status = 'DONE' WHERE id = :id AND status = 'UPLOADING';

-- Nobody holds a job whose lease is the time of its retry.
UPDATE jobs SET status = 'RETRY', lease_expires_at = now() + interval '1 hour' WHERE id = :id AND lease_epoch = :epoch AND status = 'RUNNING';
UPDATE jobs SET status = 'PENDING' WHERE status = 'RETRY' AND lease_expires_at < now();
UPDATE jobs SET status = 'CANCELLED' WHERE id = :id AND status IN ('PENDING', 'RETRY');

UPDATE jobs SET status = 'DONE' WHERE id = :id AND lease_epoch = :epoch AND status NOT IN ('CANCELLED', 'DONE');

-- expect in a script: UnfencedAcknowledgement
UPDATE jobs SET status = 'DONE' WHERE id = :id AND lease_epoch = :epoch AND status NOT IN ('cancelled', 'DONE');

-- expect in a script: UnfencedAcknowledgement
DELETE FROM jobs WHERE status <> 'running' AND status <> 'UPLOADING';
