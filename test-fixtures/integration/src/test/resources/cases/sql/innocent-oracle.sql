-- dialect: oracle
-- tables: orders:writer_epoch:STRICT,stock:writer_epoch:STRICT
-- writes: 0

REM DELETE FROM orders;
PROMPT UPDATE orders SET a = 1;
COLUMN stock FORMAT A20
DEFINE t = orders
SPOOL delete_orders.log

UPDATE customer c SET order_count = (SELECT COUNT(*) FROM orders o WHERE o.customer_id = c.id);

MERGE INTO customer c USING (SELECT customer_id, MAX(id) id FROM orders GROUP BY customer_id) o ON (c.id = o.customer_id) WHEN MATCHED THEN UPDATE SET c.last_order = o.id;

DELETE FROM customer WHERE id NOT IN (SELECT customer_id FROM orders);

UPDATE (SELECT c.name, o.id FROM customer c, orders o WHERE o.customer_id = c.id) SET name = 'x';

INSERT ALL INTO a (x) VALUES (id) INTO b (x) VALUES (id) SELECT id FROM orders;

CREATE TABLE orders_copy NOLOGGING PARALLEL 4 AS SELECT /*+ FULL(o) */ * FROM orders o;

CREATE GLOBAL TEMPORARY TABLE orders_gtt (id NUMBER) ON COMMIT DELETE ROWS;

CREATE OR REPLACE VIEW v_orders AS SELECT * FROM orders WITH READ ONLY;

ALTER TABLE orders MOVE TABLESPACE users UPDATE INDEXES;

ALTER TABLE orders SHRINK SPACE CASCADE;

ALTER TABLE orders ADD CONSTRAINT ck CHECK (state IN ('update', 'delete')) ENABLE NOVALIDATE;

ALTER TRIGGER orders_bi DISABLE;

ALTER TABLE orders ADD SUPPLEMENTAL LOG DATA (ALL) COLUMNS;

AUDIT INSERT, UPDATE, DELETE ON orders BY ACCESS;

COMMENT ON COLUMN orders.note IS q'[don't UPDATE orders]';

ANALYZE TABLE orders COMPUTE STATISTICS;

CREATE OR REPLACE PACKAGE order_api IS
  TYPE t_orders IS TABLE OF orders%ROWTYPE;
  c_delete CONSTANT VARCHAR2(20) := 'delete from orders';
  PROCEDURE delete_order (p_id orders.id%TYPE);
  FUNCTION update_allowed RETURN BOOLEAN;
END order_api;
/

DECLARE
  orders SYS_REFCURSOR;
  l_stock stock%ROWTYPE;
  l_tab order_api.t_orders := order_api.t_orders();
BEGIN
  OPEN orders FOR 'SELECT * FROM orders WHERE id = :1' USING 5;
  l_tab.DELETE;
  l_tab.DELETE(1, 5);
  IF UPDATING('NOTE') THEN NULL; END IF;
  order_api.delete_order(5);
  DBMS_OUTPUT.PUT_LINE('UPDATE stock SET x = ' || l_stock.sku);
END;
/

CREATE OR REPLACE TRIGGER orders_bi BEFORE INSERT OR UPDATE OR DELETE ON orders FOR EACH ROW
BEGIN
  IF DELETING THEN INSERT INTO orders_log VALUES (:OLD.id, 'DELETE'); END IF;
  :NEW.updated_at := SYSDATE;
END;
/

GRANT SELECT, UPDATE ON orders TO app;

PURGE RECYCLEBIN;

SELECT * FROM orders FOR UPDATE OF note WAIT 5;

CREATE MATERIALIZED VIEW LOG ON orders WITH ROWID;

CREATE SEQUENCE orders_seq; DROP SEQUENCE stock_seq;
