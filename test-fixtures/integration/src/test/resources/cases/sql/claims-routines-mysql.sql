-- dialect: mysql
-- tables: inventory
-- claimTables: jobs
DELIMITER //

-- expect: none
CREATE PROCEDURE take_0()
BEGIN
  DECLARE v BIGINT DEFAULT NULL;
  START TRANSACTION;
  SELECT id INTO v FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE SKIP LOCKED;
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = v;
  COMMIT;
END //

-- expect: UnfencedClaim
CREATE PROCEDURE take_1()
BEGIN
  DECLARE v BIGINT DEFAULT NULL;
  SELECT id INTO v FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE SKIP LOCKED;
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = v;
END //
