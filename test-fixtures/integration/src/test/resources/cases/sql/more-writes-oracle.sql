-- dialect: oracle
-- tables: stock:writer_epoch:STRICT

-- expect: MissingEpochPredicate
CREATE OR REPLACE PROCEDURE store (r IN stock%ROWTYPE) IS
BEGIN
  UPDATE stock SET ROW = r WHERE sku = r.sku;
END;
/

-- expect: EpochNotAdvanced
CREATE OR REPLACE PROCEDURE add_row (r IN stock%ROWTYPE) IS
BEGIN
  INSERT INTO stock VALUES r;
END;
/

-- expect: MissingEpochPredicate
DECLARE
  c INTEGER := DBMS_SQL.OPEN_CURSOR;
  n INTEGER;
BEGIN
  DBMS_SQL.PARSE(c, 'DELETE FROM stock WHERE quantity = 0', DBMS_SQL.NATIVE);
  n := DBMS_SQL.EXECUTE(c);
  DBMS_SQL.CLOSE_CURSOR(c);
END;
/

-- expect: MissingEpochPredicate
UPDATE stock PARTITION (p1) s SET quantity = 0;

-- expect: MissingEpochPredicate
UPDATE shop.stock@warehouse SET quantity = 0;

-- expect: MissingEpochPredicate
BEGIN
  EXECUTE IMMEDIATE q'{BEGIN UPDATE stock SET quantity = 0 WHERE sku = 'it''s'; END;}';
END;
/

-- expect: UnfencedWrite
FLASHBACK TABLE stock TO TIMESTAMP SYSTIMESTAMP - INTERVAL '1' HOUR;

-- expect: UnverifiableWrite
CREATE OR REPLACE PROCEDURE purge (p_table VARCHAR2, p_days NUMBER) AUTHID CURRENT_USER IS
  l_sql VARCHAR2(500);
BEGIN
  l_sql := 'DELETE FROM ' || DBMS_ASSERT.SQL_OBJECT_NAME(p_table);
  l_sql := l_sql || ' WHERE created < SYSDATE - :d';
  EXECUTE IMMEDIATE l_sql USING p_days;
  COMMIT;
END purge;
/

CREATE OR REPLACE PROCEDURE take (p_sku IN VARCHAR2, p_epoch IN NUMBER) IS
  l_epoch CONSTANT NUMBER := p_epoch;
  PROCEDURE write_it IS
  BEGIN
    UPDATE stock SET quantity = quantity - 1, writer_epoch = l_epoch WHERE sku = p_sku AND writer_epoch < l_epoch;
  END;
BEGIN
  SAVEPOINT s;
  write_it;
EXCEPTION WHEN DUP_VAL_ON_INDEX THEN ROLLBACK TO s;
END;
/

-- expect: EpochNotFromClaim
CREATE OR REPLACE PROCEDURE take2 (p_sku IN VARCHAR2) IS
BEGIN
  UPDATE stock SET quantity = quantity - 1, writer_epoch = epoch_seq.NEXTVAL WHERE sku = p_sku AND writer_epoch < epoch_seq.CURRVAL;
END;
/

-- expect: MissingEpochPredicate
DELETE FROM (SELECT * FROM stock WHERE quantity = 0);

DELETE FROM (SELECT * FROM stock WHERE quantity = 0 AND writer_epoch < :epoch);

-- expect: EpochNotAdvanced
INSERT FIRST WHEN n > 0 THEN INTO stock (sku, quantity) VALUES (sku, n) WHEN n < 0 THEN INTO debt (sku) VALUES (sku) SELECT sku, n FROM movement;

INSERT ALL INTO stock (sku, quantity) VALUES ('A', 1) INTO stock (sku, quantity) VALUES ('B', 1) SELECT * FROM dual;
