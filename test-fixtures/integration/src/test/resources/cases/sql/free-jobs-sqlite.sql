-- dialect: sqlite
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

-- SQLite writes one statement after the other.
UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1
 WHERE id = (SELECT id FROM jobs WHERE status = 'pending' ORDER BY run_at LIMIT 1)
RETURNING id, lease_epoch;

DELETE FROM jobs WHERE id IN (SELECT id FROM jobs WHERE status = 'done' LIMIT 500);

-- expect: UnfencedAcknowledgement
DELETE FROM jobs WHERE id IN (SELECT id FROM jobs WHERE finished_at IS NOT NULL LIMIT 500);

PRAGMA journal_mode = WAL;
