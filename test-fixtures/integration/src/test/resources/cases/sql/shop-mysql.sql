-- dialect: mysql
-- tables: stock:writer_epoch:STRICT,order_line:writer_epoch:REENTRANT
-- claimTables: job:epoch:state:RUNNING:lease_until

SET @epoch := 0;

UPDATE job SET state = 'RUNNING', epoch = LAST_INSERT_ID(epoch + 1), lease_until = NOW(3) + INTERVAL 1 MINUTE
 WHERE id = ? AND (state = 'READY' OR lease_until < NOW(3));
SELECT LAST_INSERT_ID();

UPDATE job j
  JOIN (SELECT id FROM job WHERE state = 'READY' ORDER BY priority LIMIT 5 FOR UPDATE SKIP LOCKED) d ON d.id = j.id
   SET j.state = 'RUNNING', j.epoch = j.epoch + 1, j.lease_until = NOW() + INTERVAL 1 MINUTE;

-- expect: UnfencedClaim
UPDATE job j
  JOIN (SELECT id FROM job WHERE state = 'READY' ORDER BY priority LIMIT 5 FOR UPDATE SKIP LOCKED) d ON d.id = j.id
   SET j.state = 'RUNNING', j.worker = CONNECTION_ID();

-- expect: UnfencedAcknowledgement
UPDATE job SET lease_until = DATE_ADD(NOW(), INTERVAL 1 MINUTE) WHERE worker = CONNECTION_ID() AND state = 'RUNNING';

DELETE FROM job WHERE state = 'DONE' AND updated_at < NOW() - INTERVAL 3 DAY LIMIT 1000;

INSERT INTO job (kind, state) VALUES ('recount', 'READY') ON DUPLICATE KEY UPDATE kind = kind;

-- expect: UnfencedAcknowledgement
REPLACE INTO job (id, kind, state) VALUES (1, 'recount', 'READY');

-- expect: MissingEpochPredicate
INSERT INTO stock (sku, quantity, writer_epoch) SELECT sku, SUM(n), ? FROM movement GROUP BY sku
ON DUPLICATE KEY UPDATE quantity = quantity + VALUES(quantity), writer_epoch = VALUES(writer_epoch);

-- expect in a script: UnfencedInsert
INSERT INTO stock (sku, quantity, writer_epoch) SELECT sku, SUM(n), ? FROM movement GROUP BY sku
ON DUPLICATE KEY UPDATE
  quantity = IF(stock.writer_epoch < VALUES(writer_epoch), stock.quantity + VALUES(quantity), stock.quantity),
  writer_epoch = IF(stock.writer_epoch < VALUES(writer_epoch), VALUES(writer_epoch), stock.writer_epoch);

-- expect: MissingEpochPredicate
UPDATE stock s, (SELECT sku, MIN(price) AS price FROM offer GROUP BY sku) o SET s.price = o.price WHERE o.sku = s.sku;

UPDATE stock s, (SELECT sku, MIN(price) AS price FROM offer GROUP BY sku) o SET s.price = o.price, s.writer_epoch = ?
 WHERE o.sku = s.sku AND s.writer_epoch < ?;

-- expect: MissingEpochPredicate, MissingEpochPredicate
UPDATE stock s INNER JOIN order_line l ON l.sku = s.sku SET s.quantity = s.quantity - l.n, l.state = 'picked' WHERE l.order_id = ?;

-- expect: MissingEpochPredicate
UPDATE stock s INNER JOIN order_line l ON l.sku = s.sku
   SET s.quantity = s.quantity - l.n, l.state = 'picked', s.writer_epoch = ?, l.writer_epoch = ?
 WHERE l.order_id = ? AND s.writer_epoch < ?;

-- expect: MissingEpochPredicate
DELETE l.*, o.* FROM order_line l INNER JOIN `order` o ON o.id = l.order_id WHERE o.created_at < '2020-01-01';

-- expect: UnfencedWrite
TRUNCATE stock;

TRUNCATE stock_import;

-- expect: EpochNotAdvanced
INSERT INTO stock (sku, quantity) SELECT sku, quantity FROM stock_import WHERE sku NOT IN (SELECT sku FROM stock);

CREATE TABLE stock_backup AS SELECT * FROM stock;

-- expect: UnfencedWrite
CREATE TABLE IF NOT EXISTS stock SELECT * FROM stock_backup;

DELIMITER ;;

-- expect: MissingEpochPredicate
CREATE PROCEDURE `archive`(IN days INT)
    MODIFIES SQL DATA
    COMMENT 'moves old lines'
main: BEGIN
    DECLARE cutoff DATETIME DEFAULT NOW() - INTERVAL days DAY;
    IF days < 30 THEN
        LEAVE main;
    END IF;
    REPEAT
        INSERT INTO order_line_archive SELECT * FROM order_line WHERE created_at < cutoff LIMIT 500;
        DELETE FROM order_line WHERE created_at < cutoff LIMIT 500;
    UNTIL ROW_COUNT() = 0 END REPEAT;
END;;

CREATE TRIGGER stock_bu BEFORE UPDATE ON stock FOR EACH ROW
BEGIN
    SET NEW.updated_at = NOW();
    IF NEW.quantity < 0 THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'cannot UPDATE stock below 0';
    END IF;
END;;

-- expect: EpochNotFromClaim
CREATE PROCEDURE touch(IN p_job BIGINT, IN p_sku VARCHAR(40))
BEGIN
    DECLARE v_epoch BIGINT;
    SELECT epoch INTO v_epoch FROM job WHERE id = p_job;
    UPDATE stock SET touched_at = NOW(), writer_epoch = v_epoch WHERE sku = p_sku AND writer_epoch < v_epoch;
END;;

-- expect: EpochNotAdvanced
CREATE PROCEDURE add_stock(p_sku VARCHAR(40)) INSERT INTO stock SET sku = p_sku;;

DELIMITER ;

ALTER TABLE stock ADD INDEX (quantity), ALGORITHM=INPLACE, LOCK=NONE;

-- expect: EpochColumnChanged
ALTER TABLE stock MODIFY writer_epoch INT NOT NULL DEFAULT 0;

-- expect: EpochColumnChanged
ALTER TABLE stock RENAME COLUMN writer_epoch TO row_version;

-- expect: IndirectWrite
ALTER TABLE stock ADD CONSTRAINT fk_item FOREIGN KEY (item_id) REFERENCES item (id) ON UPDATE CASCADE;

GRANT INSERT, UPDATE (quantity), DELETE ON shop.stock TO 'app'@'%';

ALTER TABLE order_line PARTITION BY RANGE (YEAR(created_at)) (PARTITION p0 VALUES LESS THAN (2020), PARTITION p1 VALUES LESS THAN MAXVALUE);

SHOW CREATE TABLE stock;
