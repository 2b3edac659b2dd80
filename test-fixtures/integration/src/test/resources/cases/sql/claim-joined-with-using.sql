-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 1

-- USING (id) joins the locked rows as ON due.id = jobs.id does.
-- expect: none
UPDATE jobs JOIN (SELECT id FROM jobs WHERE status = 'pending' LIMIT 10 FOR UPDATE SKIP LOCKED) due USING (id)
   SET status = 'claimed', lease_epoch = lease_epoch + 1;
