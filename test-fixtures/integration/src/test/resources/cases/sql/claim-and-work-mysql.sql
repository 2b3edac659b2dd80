-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

DELIMITER //
CREATE PROCEDURE work_once(IN p_id BIGINT)
BEGIN
  DECLARE v_epoch BIGINT;
  UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = p_id AND status = 'new';
  IF ROW_COUNT() = 1 THEN
    SET v_epoch = LAST_INSERT_ID();
    UPDATE inventory SET quantity = 0, writer_epoch = v_epoch WHERE writer_epoch < v_epoch;
    UPDATE jobs SET status = 'done' WHERE id = p_id AND lease_epoch = v_epoch;
  END IF;
END //
DELIMITER ;

-- The number that the connection keeps is the log's.
-- expect: EpochNotFromClaim
DELIMITER //
CREATE PROCEDURE work_logged(IN p_id BIGINT)
BEGIN
  DECLARE v_epoch BIGINT;
  UPDATE jobs SET status = 'claimed', lease_epoch = LAST_INSERT_ID(lease_epoch + 1) WHERE id = p_id AND status = 'new';
  INSERT INTO job_log (job) VALUES (p_id);
  SET v_epoch = LAST_INSERT_ID();
  UPDATE inventory SET quantity = 0, writer_epoch = v_epoch WHERE writer_epoch < v_epoch;
END //
DELIMITER ;
