-- dialect: postgresql
-- claimTables: tasks:epoch:status:claimed:seen_at,beats:epoch:-:-:beat:-:-:HEARTBEAT,parts:epoch:status:claimed:-:tenant|part_no

-- The claim that shows the heartbeat comes later.
-- expect: UnfencedAcknowledgement
UPDATE tasks SET status = 'pending' WHERE status = 'claimed' AND seen_at < now();

-- expect: UnfencedAcknowledgement
UPDATE tasks SET status = 'pending' WHERE status = 'claimed' AND seen_at < now() - interval '0 seconds';

-- expect: none
UPDATE tasks SET status = 'pending' WHERE status = 'claimed' AND now() - seen_at > interval '5 minutes';

-- expect: none
UPDATE tasks SET status = 'claimed', seen_at = now(), epoch = epoch + 1 WHERE id = :id AND status = 'pending';

-- expect: UnfencedClaim
UPDATE tasks SET status = 'claimed', seen_at = now(), epoch = epoch + 1 WHERE id = :id AND seen_at < now();

-- No statement shows this heartbeat, but it is declared.
-- expect: UnfencedAcknowledgement
DELETE FROM beats WHERE beat < now();

-- expect: none
UPDATE parts SET status = 'claimed', epoch = epoch + 1
 WHERE tenant = :tenant AND part_no IN (SELECT part_no FROM parts WHERE tenant = :tenant AND status = 'pending' FOR UPDATE);

-- Other tenants have the same numbers.
-- expect: UnfencedClaim
UPDATE parts SET status = 'claimed', epoch = epoch + 1
 WHERE part_no IN (SELECT part_no FROM parts WHERE tenant = :tenant AND status = 'pending' FOR UPDATE);
