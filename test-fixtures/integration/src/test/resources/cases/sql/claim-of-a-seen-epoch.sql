-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status:claimed:lease_expires_at:id,mails:lease_epoch:status:claimed:lease_expires_at:id
-- writes: 6

SELECT id, lease_epoch FROM jobs WHERE status = 'pending';

UPDATE jobs SET status = 'cancelled' WHERE id = :id AND status = 'pending';

-- expect in a script: UnfencedClaim
UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = :id AND lease_epoch = :seen;

UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = :id AND lease_epoch = :seen AND status <> 'cancelled';

SELECT id, lease_epoch FROM mails WHERE status = 'pending';

UPDATE mails SET status = 'cancelled', lease_epoch = lease_epoch + 1 WHERE id = :id AND status = 'pending';

UPDATE mails SET status = 'pending' WHERE id = :id AND status = 'draft';

UPDATE mails SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = :id AND lease_epoch = :seen;
