-- dialect: mariadb
-- tables: stock:writer_epoch:STRICT

-- expect: MissingEpochPredicate
ALTER EVENT nightly ON SCHEDULE EVERY 1 DAY DO DELETE FROM stock WHERE quantity = 0;

-- expect: MissingEpochPredicate
UPDATE stock FOR PORTION OF valid FROM '2020-01-01' TO '2021-01-01' SET quantity = 0;

-- expect: MissingEpochPredicate
UPDATE stock PARTITION (p0, p1) SET quantity = 0;

-- expect: MissingEpochPredicate
/*!50001 UPDATE stock SET quantity = 0 */;

/*!50001 SELECT 1 */; /* UPDATE stock SET quantity = 0 */

-- expect: MissingEpochPredicate
/*M!100100 DELETE FROM stock */;

-- expect: UnfencedWrite
REPLACE INTO stock (sku) VALUES ('A') RETURNING sku;

-- expect: UnfencedWrite
LOAD XML LOCAL INFILE 'stock.xml' INTO TABLE stock ROWS IDENTIFIED BY '<row>';

-- expect: EpochNotAdvanced
INSERT INTO stock (sku, quantity) TABLE stock_import;

-- expect: MissingEpochPredicate
DELETE FROM stock USING stock JOIN gone USING (sku);

DELETE FROM gone USING gone JOIN stock USING (sku);

-- expect: MissingEpochPredicate
INSERT INTO stock (sku, quantity, writer_epoch) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE quantity = IF(VALUES(writer_epoch) >= writer_epoch, VALUES(quantity), quantity), writer_epoch = GREATEST(writer_epoch, VALUES(writer_epoch));

-- expect: MissingEpochPredicate
SET STATEMENT max_statement_time = 10 FOR UPDATE stock SET quantity = 0;

DELIMITER //

-- expect: MissingEpochPredicate
CREATE OR REPLACE PROCEDURE p() BEGIN
  FOR i IN 1..10 DO
    EXECUTE IMMEDIATE CONCAT('UPDATE stock SET quantity = ', i);
  END FOR;
END //

-- expect: MissingEpochPredicate
CREATE PROCEDURE q(IN p_sku VARCHAR(40))
BEGIN
  CASE p_sku WHEN 'A' THEN DELETE FROM stock WHERE sku = 'A'; ELSE SELECT 1; END CASE;
END //

-- expect: IndirectWrite
CREATE TRIGGER t BEFORE INSERT ON item FOR EACH ROW PRECEDES other_trigger
  INSERT INTO stock (sku) VALUES (NEW.sku) //
DELIMITER ;
