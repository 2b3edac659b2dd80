-- dialect: postgresql
-- tables: inventory,marks:writer_epoch:REENTRANT
-- claimTables: jobs,locks:epoch:-:-:ends,timers:rev:taken:true:seen_at,cases:epoch:phase:1|2:-

-- expect: UnfencedClaim
UPDATE jobs SET status = 'claimed' WHERE id = :id AND lease_epoch = :seen;

-- expect: UnfencedClaim
UPDATE jobs SET worker = :other WHERE id = :id AND lease_epoch = :epoch;

-- expect: UnfencedClaim
UPDATE jobs SET worker = :me WHERE status = 'claimed' AND lease_expires_at < now();

-- expect: UnfencedClaim
UPDATE locks SET ends = :until WHERE k = :k AND (epoch = :epoch OR ends < now());

-- expect: UnfencedClaim
UPDATE locks SET pod = :me, ends = :until WHERE k = :k AND epoch = :seen AND (pod IS NULL OR ends < now());

-- expect: UnfencedClaim
UPDATE timers SET seen_at = now() WHERE taken AND seen_at < now() - interval '1 minute';

-- expect: none
UPDATE locks SET owner = :me, ends = :until WHERE k = :k AND owner = :me AND epoch = :epoch AND ends < :until;

-- expect: none
UPDATE locks SET ends = now() WHERE k = :k AND epoch = :epoch;

-- expect: none
UPDATE locks SET owner = NULL, ends = now() WHERE ends < now();

-- expect: none
UPDATE locks SET pod = :me, ends = :until, epoch = :seen + 1 WHERE k = :k AND epoch = :seen;

-- expect: UnfencedClaim
UPDATE locks SET pod = :me, ends = :until, epoch = :next WHERE k = :k AND ends < now() AND epoch <= :next;

-- expect: UnfencedClaim
UPDATE jobs SET status = 'pending', lease_epoch = lease_epoch - 1 WHERE id = :id AND lease_epoch = :epoch;

-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = :next, lease_epoch = lease_epoch + 1 WHERE id = :id AND status = :expected;

-- expect: none
UPDATE jobs SET status = 'pending', lease_epoch = lease_epoch + 1 WHERE lease_expires_at < :now;

-- expect: none
UPDATE jobs SET status = CASE WHEN status = 'pending' THEN 'cancelled' ELSE status END WHERE id = :id;

-- expect: none
UPDATE timers SET due = :due, seen_at = now() WHERE id = :id AND taken IS NOT TRUE;

-- expect: UnfencedAcknowledgement
DELETE FROM timers WHERE taken IS NOT FALSE;

-- expect: UnfencedAcknowledgement
DELETE FROM timers WHERE taken = 't';

-- expect: none
DELETE FROM cases WHERE phase NOT BETWEEN 1 AND 2;

-- expect: UnfencedAcknowledgement
DELETE FROM cases WHERE 1 < phase;

-- expect: UnfencedAcknowledgement
DELETE FROM jobs WHERE status = ANY ('{done,"claimed"}'::text[]);

-- expect: none
DELETE FROM locks WHERE ends < (extract(epoch FROM clock_timestamp()) * 1000)::bigint - :grace;

-- expect: none
DELETE FROM locks WHERE ends <= timezone('utc', now()) + interval '-5 seconds';

-- expect: none
DELETE FROM locks WHERE ends < (SELECT now() AT TIME ZONE 'utc') - (:s || ' seconds')::interval;

-- expect: UnfencedAcknowledgement
DELETE FROM locks WHERE ends < greatest(now(), deadline);

-- expect: UnfencedAcknowledgement
DELETE FROM locks WHERE ends + interval '-1 minute' < now();

-- expect: UnfencedClaim
UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id IN (SELECT j.id FROM jobs j JOIN queues q ON q.id = j.queue WHERE j.status = 'pending' FOR UPDATE OF q);

-- expect: UnfencedClaim
WITH due AS (SELECT parent AS job_id FROM jobs WHERE status = 'pending' FOR UPDATE) UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 FROM due WHERE jobs.id = due.job_id;

-- expect: none
WITH due AS (SELECT id AS job_id FROM jobs WHERE status = 'pending' FOR UPDATE) UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 FROM due WHERE id = job_id;

-- expect: none
WITH a AS (SELECT * FROM jobs WHERE status = 'pending' FOR UPDATE), b AS (SELECT id FROM jobs WHERE lease_expires_at < now() FOR UPDATE) UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id IN (SELECT id FROM a UNION ALL SELECT id FROM b);

-- expect: UnfencedClaim
WITH due AS (SELECT id, lease_epoch FROM jobs WHERE status = 'pending' FOR UPDATE) UPDATE jobs j SET status = 'claimed', lease_epoch = b.lease_epoch + 1 FROM due a, due b WHERE j.id = a.id;

-- expect: EpochNotAdvanced
UPDATE marks SET pos = :pos WHERE feed = :feed AND writer_epoch <= :epoch;

-- expect: MissingEpochPredicate
UPDATE inventory SET quantity = :n WHERE sku = :sku AND writer_epoch = :epoch;
