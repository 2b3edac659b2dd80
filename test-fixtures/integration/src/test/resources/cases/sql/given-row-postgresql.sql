-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

-- All parameters stand in one row, and the statement reads them from there.
WITH given AS (SELECT $1::text AS sku, $2::bigint AS epoch)
UPDATE inventory SET quantity = 0, writer_epoch = (SELECT epoch FROM given)
 WHERE sku = (SELECT sku FROM given) AND writer_epoch < (SELECT g.epoch FROM given AS g);

WITH given (sku, epoch) AS (VALUES ($1::text, $2::bigint))
DELETE FROM inventory WHERE sku = (SELECT sku FROM given) AND writer_epoch < (SELECT epoch FROM given);

WITH given AS (SELECT $1::bigint AS job, $2::bigint AS epoch)
UPDATE jobs SET status = 'done' WHERE id = (SELECT job FROM given) AND lease_epoch = (SELECT epoch FROM given);

-- What a query finds at the time of the write is the newest epoch, whoever asks.
-- expect: EpochNotFromClaim
WITH given AS (SELECT lease_epoch AS epoch FROM jobs WHERE id = $1)
UPDATE inventory SET quantity = 0, writer_epoch = (SELECT epoch FROM given) WHERE writer_epoch < (SELECT epoch FROM given);

-- expect: EpochNotFromClaim
WITH given AS (SELECT $1::bigint AS epoch)
UPDATE inventory SET quantity = 0, writer_epoch = (SELECT epoch FROM jobs) WHERE writer_epoch < (SELECT epoch FROM jobs);
