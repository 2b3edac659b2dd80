-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

-- expect: EpochCounterReset
ALTER SEQUENCE job_epoch RESTART WITH 1;

-- expect: EpochCounterReset
ALTER SEQUENCE IF EXISTS public."job_epoch" RESTART;

-- expect: EpochCounterReset
ALTER SEQUENCE job_epoch INCREMENT BY -1;

-- expect: EpochCounterReset
SELECT setval('job_epoch', 1, false);

-- expect: EpochCounterReset
SELECT setval('job_epoch', 1);

-- expect: EpochCounterReset
SELECT setval('job_epoch', 1::bigint);

-- expect: EpochCounterReset
SELECT pg_catalog.setval('public.job_epoch'::regclass, currval('job_epoch') - 10);

-- expect: EpochCounterReset
DROP SEQUENCE job_epoch;

-- expect: EpochCounterReset
DROP SEQUENCE IF EXISTS order_ids, job_epoch CASCADE;

-- expect: EpochCounterReset
UPDATE job_epoch SET epoch = 0;

-- expect: EpochCounterReset
DELETE FROM job_epoch;

-- expect: EpochCounterReset
TRUNCATE job_epoch;

-- expect: none
ALTER SEQUENCE order_ids RESTART WITH 1;

-- expect: none
DROP SEQUENCE job_epoch_old;

-- expect: none
SELECT setval('order_ids', 1);

-- expect: none
ALTER SEQUENCE job_epoch OWNER TO shop;

-- expect: none
ALTER SEQUENCE job_epoch CACHE 1 NO CYCLE;

-- expect: none
SELECT setval('job_epoch', nextval('job_epoch') + 1000000);

-- expect: none
SELECT setval('job_epoch', (SELECT max(lease_epoch) FROM jobs));

-- expect: none
SELECT setval('job_epoch', last_value) FROM job_epoch;

-- expect: none
UPDATE job_epoch SET epoch = epoch + 1;

-- expect: none
-- fencing:allow jobs because every table was emptied
ALTER SEQUENCE job_epoch RESTART;
