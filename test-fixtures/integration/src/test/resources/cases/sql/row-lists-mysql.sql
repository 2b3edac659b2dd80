-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

-- Each job is ended by the epoch of its own claim.
UPDATE jobs SET status = 'done' WHERE (id, lease_epoch) IN ((?, ?), (?, ?), (?, ?));

DELETE FROM jobs WHERE (id, lease_epoch) IN ((#{a}, #{x}), (#{b}, #{y})) AND status = 'claimed';

-- The epoch of one job may be that of another one's claim.
-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'done' WHERE id IN (?, ?) AND lease_epoch IN (?, ?);

-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'done' WHERE (id, worker) IN ((?, ?), (?, ?));

-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'done' WHERE (id, lease_epoch) NOT IN ((?, ?), (?, ?));

-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'done' WHERE (id, lease_epoch) IN ((?, ?), (?, 4));

-- Whatever the epoch is now.
-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'done' WHERE (id, lease_epoch) IN (SELECT id, lease_epoch FROM finished);

UPDATE jobs SET status = 'done' WHERE (id, lease_epoch) IN (SELECT ?, ? UNION ALL SELECT ?, ?);
