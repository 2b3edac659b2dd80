-- dialect: oracle
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 1

CREATE OR REPLACE PROCEDURE reap IS
  v_now TIMESTAMP := SYSTIMESTAMP;
BEGIN
  UPDATE jobs SET status = 'pending', worker = NULL WHERE status = 'claimed' AND lease_expires_at < v_now;
END;
/
