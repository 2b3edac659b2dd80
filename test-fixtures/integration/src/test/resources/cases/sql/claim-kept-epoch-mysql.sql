-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 3

UPDATE jobs SET status = 'claimed', lease_epoch = (@epoch := lease_epoch + 1) WHERE status = 'pending' LIMIT 1;

UPDATE jobs SET status = 'claimed', lease_epoch = @epoch := lease_epoch + 1 WHERE status = 'pending' LIMIT 1;

UPDATE jobs SET status = 'claimed', id = @id := id, lease_epoch = lease_epoch + 1 WHERE status = 'pending' LIMIT 1;
SELECT @id;
