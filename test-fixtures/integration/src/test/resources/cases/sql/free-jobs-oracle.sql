-- dialect: oracle
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 7

UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND lease_expires_at < SYSTIMESTAMP - NUMTODSINTERVAL(:grace, 'SECOND');
UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND lease_expires_at < SYSDATE - 5/1440;
UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND lease_expires_at < CAST(SYSTIMESTAMP AS TIMESTAMP);
UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND lease_expires_at < SYS_EXTRACT_UTC(SYSTIMESTAMP);
UPDATE jobs SET status = 'claimed', lease_epoch = job_epoch.NEXTVAL WHERE id = :id AND status = 'pending';
UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE ROWID = (SELECT ROWID FROM jobs WHERE id = :id AND status = 'pending' FOR UPDATE) AND status = 'pending';
UPDATE jobs SET status = DECODE(:ok, 1, 'done', 'failed') WHERE id = :id AND lease_epoch = :epoch;
