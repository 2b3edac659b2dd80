-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status,locks:ticket=ticket:-:-:held_until:name

-- expect: UnfencedClaim
UPDATE jobs SET status = 'RUNNING', lease_epoch = lease_epoch + 1, lease_expires_at = now() + INTERVAL '30 seconds'
 WHERE id = :id AND status IN ('pending', 'RUNNING');

-- expect: none
UPDATE jobs SET status = 'pending', lease_epoch = lease_epoch + 1, lease_expires_at = now() + INTERVAL '30 seconds'
 WHERE status = 'claimed' AND lease_expires_at < now();

-- expect: UnfencedClaim
INSERT INTO locks (name, ticket, held_until) VALUES (:name, 0, now() + INTERVAL '1 minute');

-- expect: UnfencedClaim
INSERT INTO locks (name, ticket, held_until) VALUES (:name, '', now() + INTERVAL '1 minute');

-- expect: none
INSERT INTO locks (name, ticket, held_until) VALUES (:name, '', NULL);
