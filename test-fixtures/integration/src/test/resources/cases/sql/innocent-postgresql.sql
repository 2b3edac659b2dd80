-- dialect: postgresql
-- tables: orders:writer_epoch:STRICT,stock:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 0

SELECT o.id, o."update", (o.data ->> 'delete')::boolean FROM orders o WHERE o.note ILIKE '%update orders%';

INSERT INTO order_events (kind, body) VALUES ('update', 'orders'), ('delete from orders', $$ DELETE FROM orders $$);

UPDATE order_events SET body = replace(body, 'UPDATE orders SET', 'x') FROM orders WHERE orders.id = order_events.order_id;

DELETE FROM order_events e WHERE NOT EXISTS (SELECT FROM orders o WHERE o.id = e.order_id);

INSERT INTO order_stats (day, n) SELECT created_at::date, count(*) FROM orders GROUP BY 1
ON CONFLICT (day) DO UPDATE SET n = (SELECT count(*) FROM orders o WHERE o.created_at::date = excluded.day);

MERGE INTO order_stats s USING orders o ON s.day = o.created_at::date WHEN MATCHED THEN UPDATE SET n = s.n + 1 WHEN NOT MATCHED THEN INSERT VALUES (o.created_at::date, 1);

CREATE INDEX CONCURRENTLY IF NOT EXISTS orders_update_ix ON orders (updated_at) INCLUDE (id) WHERE deleted_at IS NULL;

CREATE VIEW orders_to_delete AS SELECT * FROM orders WHERE deleted_at < now() - interval '1 day';

CREATE TABLE IF NOT EXISTS order_note (id bigint, order_id bigint REFERENCES orders ON DELETE CASCADE);

ALTER TABLE orders ADD COLUMN IF NOT EXISTS updated_by text DEFAULT 'update';

ALTER TABLE orders DISABLE TRIGGER USER;

ALTER TABLE orders REPLICA IDENTITY USING INDEX orders_pkey;

ALTER TABLE orders RENAME CONSTRAINT a TO b;

ALTER TABLE orders SET (fillfactor = 70, autovacuum_vacuum_scale_factor = 0.01);

CREATE TYPE order_state AS ENUM ('update', 'delete');

CREATE POLICY own ON orders FOR DELETE TO app USING (owner = current_user);

REVOKE DELETE, TRUNCATE ON orders FROM app;

SECURITY LABEL FOR x ON TABLE orders IS 'delete';

CREATE EVENT TRIGGER no_drop ON sql_drop EXECUTE FUNCTION refuse();

SELECT * FROM orders WHERE id = 1 FOR UPDATE; SELECT * FROM stock FOR NO KEY UPDATE SKIP LOCKED;

DO $$ BEGIN IF NOT EXISTS (SELECT 1 FROM orders) THEN RAISE EXCEPTION 'insert into orders first'; END IF; END $$;

CREATE FUNCTION order_total(p_id bigint) RETURNS numeric LANGUAGE plpgsql STABLE AS $$
DECLARE
  r orders%ROWTYPE;
  updated orders[];
BEGIN
  SELECT * INTO STRICT r FROM orders WHERE id = p_id;
  RETURN QUERY EXECUTE 'SELECT sum(n) FROM stock WHERE order_id = $1' USING p_id;
END $$;

WITH RECURSIVE t (n) AS (VALUES (1) UNION ALL SELECT n + 1 FROM t WHERE n < 5), o AS (SELECT * FROM orders)
INSERT INTO order_copy SELECT o.* FROM o, t;

CREATE TEMP TABLE stock ON COMMIT DROP AS SELECT * FROM orders;

COPY orders TO PROGRAM 'gzip > /tmp/orders.gz' WITH (FORMAT csv);

NOTIFY orders, 'update';

LISTEN orders;

REINDEX TABLE orders;

CALL update_orders(1);

SELECT update_orders(1), delete_orders();

IMPORT FOREIGN SCHEMA public LIMIT TO (orders) FROM SERVER old INTO staging;

DROP INDEX orders_ix; DROP TRIGGER IF EXISTS t ON orders; DROP VIEW orders_to_delete; DROP TABLE order_note;

UPDATE pg_catalog.pg_class SET reltuples = 0 WHERE relname = 'orders';

TABLE orders;

INSERT INTO stock_log TABLE stock;
