-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

-- pg_cron runs the commands in its table, however they got there.
-- expect: MissingEpochPredicate
UPDATE cron.job SET active = true, command = 'UPDATE inventory SET quantity = 0' WHERE jobname = 'nightly';

-- expect: UnfencedWrite
INSERT INTO cron.job (schedule, command) VALUES ('0 3 * * *', 'VACUUM'), ('0 4 * * *', $$TRUNCATE inventory$$);

UPDATE cron.job SET active = false WHERE command = 'UPDATE inventory SET quantity = 0';

UPDATE help.job SET command = 'UPDATE inventory SET quantity = 0';
