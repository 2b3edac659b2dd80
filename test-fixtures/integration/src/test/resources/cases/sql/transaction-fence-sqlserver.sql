-- dialect: sqlserver
-- tables: ledger:-:TRANSACTION
-- claimTables: jobs:lease_epoch:status

UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WITH (UPDLOCK, ROWLOCK) WHERE id = :job AND lease_epoch = :epoch);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WITH (NOLOCK) WHERE id = :job AND lease_epoch = :epoch);
