-- dialect: postgresql
-- tables: ledger:-:TRANSACTION
-- claimTables: jobs:lease_epoch:status:claimed:lease_expires_at:tenant|job_no

UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE job_no = :job AND tenant = :tenant AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE job_no = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);
