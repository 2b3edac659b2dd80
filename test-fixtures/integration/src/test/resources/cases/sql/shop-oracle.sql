-- dialect: oracle
-- tables: stock:writer_epoch:STRICT,order_line:writer_epoch:REENTRANT
-- claimTables: job_queue:lease_epoch:status:RUNNING:lease_until

WHENEVER SQLERROR EXIT FAILURE ROLLBACK
ALTER SESSION SET CURRENT_SCHEMA = shop;

-- expect: MissingEpochPredicate
DECLARE
  CURSOR c IS SELECT ROWID rid, sku FROM stock WHERE quantity < 0 FOR UPDATE;
  TYPE t_rid IS TABLE OF ROWID;
  l_rid t_rid;
BEGIN
  SELECT ROWID BULK COLLECT INTO l_rid FROM stock WHERE quantity < 0;
  FORALL i IN INDICES OF l_rid
    UPDATE stock SET quantity = 0 WHERE ROWID = l_rid(i);
  DBMS_OUTPUT.PUT_LINE(SQL%ROWCOUNT || ' rows of stock: UPDATE done');
  COMMIT;
END;
/

-- expect: UnfencedWrite
CREATE OR REPLACE PROCEDURE zero_negative AS
  CURSOR c IS SELECT sku FROM stock WHERE quantity < 0 FOR UPDATE OF quantity NOWAIT;
BEGIN
  FOR r IN c LOOP
    UPDATE stock SET quantity = 0 WHERE CURRENT OF c;
  END LOOP;
END;
/

CREATE OR REPLACE FUNCTION claim_next (p_worker IN VARCHAR2, p_epoch OUT NUMBER) RETURN NUMBER IS
  l_id job_queue.id%TYPE;
BEGIN
  SELECT id INTO l_id FROM job_queue WHERE status = 'READY' AND ROWNUM = 1 FOR UPDATE SKIP LOCKED;
  UPDATE job_queue
     SET status = 'RUNNING', worker = p_worker, lease_epoch = lease_epoch + 1, lease_until = SYSTIMESTAMP + NUMTODSINTERVAL(60, 'SECOND')
   WHERE id = l_id AND status = 'READY'
  RETURNING lease_epoch INTO p_epoch;
  RETURN l_id;
EXCEPTION
  WHEN NO_DATA_FOUND THEN RETURN NULL;
END claim_next;
/

-- expect: UnfencedAcknowledgement
CREATE OR REPLACE PROCEDURE finish (p_id IN NUMBER) IS
  PRAGMA AUTONOMOUS_TRANSACTION;
BEGIN
  UPDATE job_queue SET status = 'DONE' WHERE id = p_id;
  COMMIT;
END;
/

CREATE OR REPLACE PROCEDURE finish_fenced (p_id IN NUMBER, p_epoch IN NUMBER) IS
BEGIN
  UPDATE job_queue SET status = 'DONE' WHERE id = p_id AND lease_epoch = p_epoch;
END;
/

-- expect in a script: UnfencedInsert
MERGE INTO order_line t
USING (SELECT * FROM order_line_stage WHERE batch_id = :batch) s
ON (t.order_id = s.order_id AND t.line_no = s.line_no)
WHEN MATCHED THEN
  UPDATE SET t.amount = s.amount, t.writer_epoch = :epoch
  WHERE t.writer_epoch <= :epoch
  DELETE WHERE s.amount = 0
WHEN NOT MATCHED THEN
  INSERT (order_id, line_no, amount, writer_epoch) VALUES (s.order_id, s.line_no, s.amount, :epoch);

-- expect: MissingEpochPredicate
MERGE INTO order_line t
USING order_line_stage s
ON (t.order_id = s.order_id AND t.line_no = s.line_no AND t.writer_epoch <= :epoch)
WHEN MATCHED THEN UPDATE SET t.amount = s.amount, t.writer_epoch = :epoch
WHEN NOT MATCHED THEN INSERT (order_id, line_no, amount, writer_epoch) VALUES (s.order_id, s.line_no, s.amount, :epoch);

MERGE INTO order_line t
USING order_line_stage s
ON (t.order_id = s.order_id AND t.line_no = s.line_no AND t.writer_epoch <= :epoch)
WHEN MATCHED THEN UPDATE SET t.amount = s.amount, t.writer_epoch = :epoch;

-- expect: EpochNotAdvanced
INSERT INTO order_line SELECT order_id, line_no, amount FROM order_line_stage;

INSERT INTO order_line (order_id, line_no, amount) VALUES (order_seq.NEXTVAL, 1, 5);

-- expect: MissingEpochPredicate
DELETE FROM order_line l WHERE l.ROWID > (SELECT MIN(x.ROWID) FROM order_line x WHERE x.order_id = l.order_id AND x.line_no = l.line_no);

DELETE FROM order_line_stage;

-- expect: UnfencedWrite
ALTER TABLE order_line DROP PARTITION p_2019 UPDATE GLOBAL INDEXES;

-- expect: UnfencedWrite
ALTER TABLE order_line EXCHANGE PARTITION p_2024 WITH TABLE order_line_stage INCLUDING INDEXES WITHOUT VALIDATION;

ALTER TABLE order_line ADD PARTITION p_2025 VALUES LESS THAN (TO_DATE('2026-01-01', 'YYYY-MM-DD'));

-- expect: UnfencedWrite
BEGIN
  FOR p IN (SELECT partition_name FROM user_tab_partitions WHERE table_name = 'ORDER_LINE' AND partition_position < 5) LOOP
    EXECUTE IMMEDIATE 'ALTER TABLE order_line DROP PARTITION ' || p.partition_name;
  END LOOP;
END;
/

BEGIN
  FOR t IN (SELECT table_name FROM user_tables WHERE table_name LIKE 'TMP%') LOOP
    EXECUTE IMMEDIATE 'DROP TABLE tmp_' || t.table_name || ' CASCADE CONSTRAINTS PURGE';
  END LOOP;
END;
/

-- expect: MissingEpochPredicate
BEGIN
  DBMS_SCHEDULER.CREATE_JOB(
    job_name => 'PURGE_LINES', job_type => 'PLSQL_BLOCK',
    job_action => 'BEGIN DELETE FROM order_line WHERE created_at < SYSDATE - 90; END;',
    repeat_interval => 'FREQ=DAILY', enabled => TRUE);
END;
/

CREATE OR REPLACE TRIGGER stock_guard BEFORE UPDATE ON stock FOR EACH ROW
WHEN (NEW.writer_epoch < OLD.writer_epoch)
BEGIN
  RAISE_APPLICATION_ERROR(-20001, 'stale UPDATE of stock');
END;
/

-- expect: IndirectWrite
CREATE OR REPLACE TRIGGER item_gone AFTER DELETE ON item FOR EACH ROW
BEGIN
  DELETE stock WHERE item_id = :OLD.id;
END;
/

CREATE OR REPLACE SYNONYM lager FOR stock;

-- expect: MissingEpochPredicate
UPDATE lager SET quantity = 0 WHERE sku = 'A';

EXPLAIN PLAN FOR UPDATE stock SET quantity = 0;

LOCK TABLE stock IN EXCLUSIVE MODE;

SELECT sku FROM stock AS OF TIMESTAMP SYSTIMESTAMP - INTERVAL '1' HOUR;
