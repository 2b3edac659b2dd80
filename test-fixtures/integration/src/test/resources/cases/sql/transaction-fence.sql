-- dialect: postgresql
-- tables: ledger:-:TRANSACTION
-- claimTables: jobs:lease_epoch:status

UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

UPDATE ledger SET total = :total WHERE id = :id
   AND (EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE));

UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR NO KEY UPDATE NOWAIT);

UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT * FROM app.jobs AS j WHERE :epoch = j.lease_epoch AND j.id = :job FOR UPDATE OF j);

DELETE FROM ledger WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

INSERT INTO ledger (id, total)
SELECT :id, :total WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

INSERT INTO ledger (id, total)
(SELECT :id, :total WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE));

INSERT INTO ledger (id, total)
SELECT :id, :total WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE)
ON CONFLICT (id) DO UPDATE SET total = EXCLUDED.total;

INSERT INTO ledger (id, total)
SELECT :id, :total FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE;

INSERT INTO ledger (id, total)
SELECT account, sum(amount) FROM entries WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE) GROUP BY account;

MERGE INTO ledger l USING (SELECT :id AS id WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE)) s ON l.id = s.id
WHEN MATCHED THEN DELETE;

-- fencing:allow ledger because the workers are stopped
UPDATE ledger SET total = 0;

-- expect: UnfencedWrite
UPDATE ledger SET total = 0;

-- expect: UnfencedWrite
INSERT INTO ledger (id, total)
VALUES (1, 0);

-- expect: UnfencedWrite
TRUNCATE ledger;

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND writer_epoch < :epoch;

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR KEY SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND NOT EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE) OR total = 0;

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE) IS NOT NULL;

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE status = 'claimed' AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch >= :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = 7 FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = :job OR lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM old_jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT count(*) FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 UNION SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
INSERT INTO ledger (id, total)
SELECT :id, sum(amount) FROM entries WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
INSERT INTO ledger (id, total)
SELECT 1, 0 UNION ALL SELECT :id, :total WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
INSERT INTO ledger (id, total)
VALUES (:id, :total) ON CONFLICT (id) DO UPDATE SET total = :total WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
MERGE INTO ledger l USING (SELECT :id AS id WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE)) s ON l.id = s.id
WHEN NOT MATCHED BY SOURCE THEN DELETE;

UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE queue = :queue AND id = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE queue = :queue AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE id = ANY (:jobs) AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE ledger.id = :job AND lease_epoch = :epoch FOR SHARE);

-- expect: UnfencedWrite
UPDATE ledger SET total = :total WHERE id = :id
   AND EXISTS (SELECT 1 FROM jobs WHERE (id = :job OR queue = :queue) AND lease_epoch = :epoch FOR SHARE);

-- ONLY is not the name of the table.
-- expect: none
DELETE FROM ledger WHERE EXISTS (SELECT 1 FROM ONLY jobs WHERE id = :job AND lease_epoch = :epoch FOR SHARE);
