-- dialect: oracle
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 3

CREATE OR REPLACE PROCEDURE work_once (p_id NUMBER) AS
  v_epoch NUMBER;
BEGIN
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = p_id AND status = 'new' RETURNING lease_epoch INTO v_epoch;
  UPDATE inventory SET quantity = 0, writer_epoch = v_epoch WHERE writer_epoch < v_epoch;
  UPDATE jobs SET status = 'done' WHERE id = p_id AND lease_epoch = v_epoch;
END;
/
