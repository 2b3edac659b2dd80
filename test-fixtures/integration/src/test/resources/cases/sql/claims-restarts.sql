-- dialect: postgresql
-- tables: inventory
-- claimTables: jobs,locks:epoch:-:-:ends,seats:term:-:-:ends,desks:term:-:-:ends

-- expect: EpochReset
DELETE FROM locks WHERE ends < now();

-- expect: none
INSERT INTO locks (k, pod, ends, epoch) VALUES (:k, :me, :until, 1);

-- expect: none
INSERT INTO seats (k, pod, ends, term) VALUES (:k, :me, :until, nextval('terms'));

-- expect: none
DELETE FROM seats WHERE k = :k AND term = :term;

-- expect: UnfencedClaim
INSERT INTO seats (k, pod, ends, term) VALUES (:k, :me, :until, :ticket);

-- expect: none
INSERT INTO jobs (status, lease_epoch) VALUES ('pending', 0);

-- expect: none
DELETE FROM jobs WHERE id = :id AND lease_epoch = :epoch;

-- expect: UnfencedClaim
INSERT INTO desks AS s (k, ends, term) VALUES (:k, :until, 1)
ON CONFLICT (k) DO UPDATE SET ends = :until, term = nextval('terms') WHERE s.ends < now();
