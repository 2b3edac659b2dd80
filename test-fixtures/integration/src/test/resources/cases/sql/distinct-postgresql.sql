-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT,report_line:writer_epoch:REENTRANT
-- claimTables: jobs:lease_epoch:status

UPDATE jobs SET status = 'done' WHERE id = :job AND lease_epoch IS NOT DISTINCT FROM :epoch;

-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'done' WHERE id = :job AND lease_epoch IS DISTINCT FROM :epoch;

UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = :job AND status IS DISTINCT FROM 'claimed';

UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1
 WHERE id = :job AND status = ANY (ARRAY['pending', 'failed']);

-- expect: UnfencedClaim
UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1
 WHERE id = :job AND status = ANY (ARRAY['pending', 'claimed']);

DELETE FROM jobs WHERE status <> ALL (ARRAY['claimed', 'pending']);

-- expect: UnfencedAcknowledgement
DELETE FROM jobs WHERE status <> ALL (ARRAY['done', 'pending']);

-- expect: MissingEpochPredicate
DELETE FROM inventory WHERE writer_epoch IS DISTINCT FROM :epoch;

UPDATE inventory SET quantity = :n, writer_epoch = :epoch
 WHERE quantity IS DISTINCT FROM :n AND writer_epoch < :epoch;

DELETE FROM report_line WHERE writer_epoch IS NOT DISTINCT FROM :epoch;
