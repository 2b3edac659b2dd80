-- dialect: postgresql
-- tables: ledger:-:TRANSACTION
-- claimTables: jobs:lease_epoch:status

-- expect: UnfencedWrite
WITH jobs AS (SELECT :job AS id, :epoch AS lease_epoch)
UPDATE ledger SET total = 0 WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: none
WITH amounts AS (SELECT 1 AS amount)
UPDATE ledger SET total = 0 WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);
