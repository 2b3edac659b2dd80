-- dialect: mysql
-- tables: ledger:-:TRANSACTION
-- claimTables: jobs:lease_epoch:status

UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch LOCK IN SHARE MODE);

INSERT INTO ledger (id, total)
SELECT :id, :total FROM DUAL WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE)
ON DUPLICATE KEY UPDATE total = :total;

-- expect: UnfencedWrite
REPLACE INTO ledger (id, total) VALUES (:id, :total);

-- An index hint does not change which row is locked.
-- expect: none
DELETE FROM ledger
 WHERE EXISTS (SELECT 1 FROM jobs FORCE INDEX (PRIMARY) WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
DELETE FROM ledger WHERE EXISTS (SELECT 1 FROM jobs USE INDEX (PRIMARY) WHERE id = :job AND lease_epoch = :epoch);

-- expect: none
DELETE FROM ledger
 WHERE EXISTS (SELECT 1 FROM jobs j USE INDEX FOR ORDER BY (PRIMARY)
                WHERE j.id = :job AND j.lease_epoch = :epoch LOCK IN SHARE MODE);

-- An old version of the job's row says nothing about the current claim.
-- expect: UnfencedWrite
DELETE FROM ledger
 WHERE EXISTS (SELECT 1 FROM jobs FOR SYSTEM_TIME ALL WHERE id = :job AND lease_epoch = :epoch LOCK IN SHARE MODE);

-- IS NOT TRUE applies to the comparison, so this finds every other job with the same epoch.
-- expect: UnfencedWrite
DELETE FROM ledger WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job IS NOT TRUE AND lease_epoch = :epoch FOR SHARE);
