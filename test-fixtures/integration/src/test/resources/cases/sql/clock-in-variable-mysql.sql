-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 2

SET @now = NOW(6);
UPDATE jobs SET status = 'pending', worker = NULL WHERE status = 'claimed' AND lease_expires_at < @now;

DELIMITER //
CREATE PROCEDURE reap()
BEGIN
  DECLARE v_now DATETIME(6) DEFAULT NOW(6);
  UPDATE jobs SET status = 'pending', worker = NULL WHERE status = 'claimed' AND lease_expires_at < v_now;
END//
DELIMITER ;
