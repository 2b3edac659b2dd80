-- dialect: mysql
-- tables: orders:writer_epoch:STRICT,stock:writer_epoch:STRICT
-- writes: 0

UPDATE customer c LEFT JOIN orders o ON o.customer_id = c.id SET c.active = 0 WHERE o.id IS NULL;

UPDATE customer c, (SELECT customer_id, COUNT(*) n FROM orders GROUP BY 1) o SET c.orders = o.n WHERE c.id = o.customer_id;

DELETE c FROM customer c LEFT JOIN orders o ON o.customer_id = c.id WHERE o.id IS NULL;

INSERT INTO order_stats SELECT DATE(created_at), COUNT(*) FROM orders GROUP BY 1 ON DUPLICATE KEY UPDATE n = VALUES(n);

SELECT * FROM orders PROCEDURE ANALYSE();

SELECT IF(updated, REPLACE(sku, 'a', 'b'), INSERT(sku, 1, 2, 'x')) FROM stock;

SELECT * FROM orders LOCK IN SHARE MODE;

CREATE TABLE orders_2024 LIKE orders; INSERT INTO orders_2024 SELECT * FROM orders;

ALTER TABLE orders ADD COLUMN updated_at TIMESTAMP DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP;

CREATE DEFINER = admin@localhost SQL SECURITY INVOKER VIEW v AS SELECT id FROM orders;

LOCK TABLES orders WRITE, stock READ LOCAL; UNLOCK TABLES;

CHECK TABLE orders EXTENDED; ANALYZE TABLE orders UPDATE HISTOGRAM ON sku; OPTIMIZE TABLE stock;

DESCRIBE orders; SHOW INDEX FROM orders; EXPLAIN FORMAT=JSON DELETE FROM orders;

SELECT * INTO OUTFILE '/tmp/orders.csv' FIELDS TERMINATED BY ',' FROM orders;

SELECT id INTO @orders FROM orders LIMIT 1;

# UPDATE orders SET a = 1;
SELECT 1 -- DELETE FROM orders
;

SELECT 'it\'s: DELETE FROM orders; ' AS `delete from orders`, "update orders set";

CALL sys.ps_setup_save(10);

HANDLER orders READ FIRST;

GRANT UPDATE ON shop.orders TO app;

DELETE FROM `order`; UPDATE `orders ` SET x = 1; DELETE FROM ordersx;

SET @sql = 'SELECT COUNT(*) FROM orders'; PREPARE s FROM @sql; EXECUTE s; DEALLOCATE PREPARE s;

DO SLEEP(1), RELEASE_LOCK('orders');

FLUSH TABLES orders WITH READ LOCK;

CREATE FULLTEXT INDEX ft ON orders (note);

IMPORT TABLE FROM '/tmp/customer.sdi';
