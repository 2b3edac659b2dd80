-- dialect: sqlite
-- tables: orders:writer_epoch:STRICT
-- writes: 0

.headers on
.import --csv customers.csv customer
.output orders.sql
.dump orders

UPDATE customer SET n = (SELECT count(*) FROM orders WHERE customer_id = customer.id);

CREATE TRIGGER orders_ad AFTER DELETE ON orders BEGIN INSERT INTO log VALUES (old.id, 'delete from orders'); UPDATE customer SET n = n - 1 WHERE id = old.customer_id; END;

CREATE VIRTUAL TABLE orders_fts USING fts5 (note, content='orders');

INSERT INTO orders_fts (orders_fts) VALUES ('rebuild');

ATTACH DATABASE 'old.db' AS old; INSERT INTO customer SELECT * FROM old.customer;

CREATE TABLE x AS SELECT * FROM orders; ANALYZE orders; REINDEX orders;

EXPLAIN QUERY PLAN DELETE FROM orders;

SELECT replace(note, 'update orders set', '') FROM orders;
