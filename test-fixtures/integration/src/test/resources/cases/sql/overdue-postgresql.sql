-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND now() - lease_expires_at > interval '1 minute';

UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND extract(epoch FROM (now() - lease_expires_at)) > 60;

UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND interval '1 minute' < age(clock_timestamp(), lease_expires_at);

-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND lease_expires_at - now() > interval '1 minute';

-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND now() - lease_expires_at < interval '1 minute';

-- expect: none
UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND :now - lease_expires_at > interval '1 minute';
