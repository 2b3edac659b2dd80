SET @fencing_table_wait = @@SESSION.lock_wait_timeout
-- next statement
SET SESSION lock_wait_timeout = 2
-- next statement
CREATE TABLE IF NOT EXISTS fencing_guard_mode (
    table_name VARCHAR(128) PRIMARY KEY,
    mode       VARCHAR(8) NOT NULL CHECK (mode IN ('observe', 'enforce'))
) ENGINE = InnoDB CHARACTER SET utf8mb4
-- next statement
CREATE TABLE IF NOT EXISTS fencing_observed_write (
    lane        INT NOT NULL,
    table_name  VARCHAR(128) NOT NULL,
    operation   VARCHAR(8) NOT NULL,
    writer_hash INT NOT NULL,
    db_user     VARCHAR(200) NOT NULL,
    client      VARCHAR(300) NOT NULL,
    shared      BOOLEAN NOT NULL,
    writes      BIGINT NOT NULL,
    last_utc    DATETIME(3) NOT NULL,
    PRIMARY KEY (lane, table_name, operation, writer_hash)
) ENGINE = InnoDB CHARACTER SET utf8mb4
-- next statement
INSERT INTO fencing_observed_write
WITH RECURSIVE digit (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM digit WHERE n < 9)
SELECT a.n * 100 + b.n * 10 + c.n, '', '', 0, '', '', FALSE, 0, '2000-01-01'
  FROM digit a, digit b, digit c WHERE TRUE
ON DUPLICATE KEY UPDATE writes = 0
-- next statement
INSERT INTO fencing_guard_mode VALUES ('product', 'enforce') ON DUPLICATE KEY UPDATE mode = mode
-- next statement
UPDATE fencing_guard_mode SET mode = 'enforce' WHERE table_name IN ('product')
-- next statement
DROP TRIGGER IF EXISTS `fencing_guard_product_insert`
-- next statement
CREATE TRIGGER `fencing_guard_product_insert` BEFORE INSERT ON `product` FOR EACH ROW
BEGIN
    IF CASE WHEN @fencing_non_job = 1 THEN false
        ELSE CAST(@fencing_epoch AS SIGNED) IS NULL END THEN
        BEGIN
            DECLARE observing BOOLEAN;
            DECLARE CONTINUE HANDLER FOR 1146 SET observing = FALSE;
            SELECT MAX(mode = 'observe') INTO observing FROM fencing_guard_mode WHERE table_name = 'product';
            IF observing IS NULL THEN
                SELECT MAX(mode = 'observe') INTO observing FROM fencing_guard_mode WHERE table_name = 'product' LOCK IN SHARE MODE;
            END IF;
            IF observing IS NOT TRUE THEN
                SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: a write to product needs a fenced transaction. For manual edits only: SET @fencing_non_job = 1';
            END IF;
        END;
        recording: BEGIN
            DECLARE attempt INT DEFAULT 0;
            DECLARE own_lane INT;
            DECLARE caller VARCHAR(300) CHARACTER SET utf8mb4;
            DECLARE login VARCHAR(200) CHARACTER SET utf8mb4;
            DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN END;
            SET caller = SUBSTRING_INDEX(USER(), '@', -1);
            SET login = LEFT(USER(), CHAR_LENGTH(USER()) - CHAR_LENGTH(caller) - 1);
            WHILE attempt < 64 DO
                SET own_lane = (CONNECTION_ID() + attempt * 17) % 1000;
                IF IF(IS_USED_LOCK(CONCAT('fencing_lane_', own_lane)) = CONNECTION_ID(),
                        1, GET_LOCK(CONCAT('fencing_lane_', own_lane), 0)) = 1 THEN
                    INSERT INTO fencing_observed_write
                    VALUES (own_lane, 'product', 'INSERT', CRC32(CONCAT(USER(), @@hostname)) % 1024,
                            login, caller, FALSE, 1, UTC_TIMESTAMP(3))
                    ON DUPLICATE KEY UPDATE
                        shared = shared OR db_user <> CAST(login AS BINARY) OR client <> CAST(caller AS BINARY),
                        db_user = login, client = caller, writes = writes + 1, last_utc = UTC_TIMESTAMP(3);
                    LEAVE recording;
                END IF;
                SET attempt = attempt + 1;
            END WHILE;
        END recording;
    END IF;
END
-- next statement
DROP TRIGGER IF EXISTS `fencing_guard_product_update`
-- next statement
CREATE TRIGGER `fencing_guard_product_update` AFTER UPDATE ON `product` FOR EACH ROW
BEGIN
    IF CASE WHEN @fencing_non_job = 1 THEN false
        ELSE CAST(@fencing_epoch AS SIGNED) IS NULL END THEN
        BEGIN
            DECLARE observing BOOLEAN;
            DECLARE CONTINUE HANDLER FOR 1146 SET observing = FALSE;
            SELECT MAX(mode = 'observe') INTO observing FROM fencing_guard_mode WHERE table_name = 'product';
            IF observing IS NULL THEN
                SELECT MAX(mode = 'observe') INTO observing FROM fencing_guard_mode WHERE table_name = 'product' LOCK IN SHARE MODE;
            END IF;
            IF observing IS NOT TRUE THEN
                SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: a write to product needs a fenced transaction. For manual edits only: SET @fencing_non_job = 1';
            END IF;
        END;
        recording: BEGIN
            DECLARE attempt INT DEFAULT 0;
            DECLARE own_lane INT;
            DECLARE caller VARCHAR(300) CHARACTER SET utf8mb4;
            DECLARE login VARCHAR(200) CHARACTER SET utf8mb4;
            DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN END;
            SET caller = SUBSTRING_INDEX(USER(), '@', -1);
            SET login = LEFT(USER(), CHAR_LENGTH(USER()) - CHAR_LENGTH(caller) - 1);
            WHILE attempt < 64 DO
                SET own_lane = (CONNECTION_ID() + attempt * 17) % 1000;
                IF IF(IS_USED_LOCK(CONCAT('fencing_lane_', own_lane)) = CONNECTION_ID(),
                        1, GET_LOCK(CONCAT('fencing_lane_', own_lane), 0)) = 1 THEN
                    INSERT INTO fencing_observed_write
                    VALUES (own_lane, 'product', 'UPDATE', CRC32(CONCAT(USER(), @@hostname)) % 1024,
                            login, caller, FALSE, 1, UTC_TIMESTAMP(3))
                    ON DUPLICATE KEY UPDATE
                        shared = shared OR db_user <> CAST(login AS BINARY) OR client <> CAST(caller AS BINARY),
                        db_user = login, client = caller, writes = writes + 1, last_utc = UTC_TIMESTAMP(3);
                    LEAVE recording;
                END IF;
                SET attempt = attempt + 1;
            END WHILE;
        END recording;
    END IF;
END
-- next statement
DROP TRIGGER IF EXISTS `fencing_guard_product_delete`
-- next statement
CREATE TRIGGER `fencing_guard_product_delete` BEFORE DELETE ON `product` FOR EACH ROW
BEGIN
    IF CASE WHEN @fencing_non_job = 1 THEN false
        ELSE CAST(@fencing_epoch AS SIGNED) IS NULL END THEN
        BEGIN
            DECLARE observing BOOLEAN;
            DECLARE CONTINUE HANDLER FOR 1146 SET observing = FALSE;
            SELECT MAX(mode = 'observe') INTO observing FROM fencing_guard_mode WHERE table_name = 'product';
            IF observing IS NULL THEN
                SELECT MAX(mode = 'observe') INTO observing FROM fencing_guard_mode WHERE table_name = 'product' LOCK IN SHARE MODE;
            END IF;
            IF observing IS NOT TRUE THEN
                SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: a write to product needs a fenced transaction. For manual edits only: SET @fencing_non_job = 1';
            END IF;
        END;
        recording: BEGIN
            DECLARE attempt INT DEFAULT 0;
            DECLARE own_lane INT;
            DECLARE caller VARCHAR(300) CHARACTER SET utf8mb4;
            DECLARE login VARCHAR(200) CHARACTER SET utf8mb4;
            DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN END;
            SET caller = SUBSTRING_INDEX(USER(), '@', -1);
            SET login = LEFT(USER(), CHAR_LENGTH(USER()) - CHAR_LENGTH(caller) - 1);
            WHILE attempt < 64 DO
                SET own_lane = (CONNECTION_ID() + attempt * 17) % 1000;
                IF IF(IS_USED_LOCK(CONCAT('fencing_lane_', own_lane)) = CONNECTION_ID(),
                        1, GET_LOCK(CONCAT('fencing_lane_', own_lane), 0)) = 1 THEN
                    INSERT INTO fencing_observed_write
                    VALUES (own_lane, 'product', 'DELETE', CRC32(CONCAT(USER(), @@hostname)) % 1024,
                            login, caller, FALSE, 1, UTC_TIMESTAMP(3))
                    ON DUPLICATE KEY UPDATE
                        shared = shared OR db_user <> CAST(login AS BINARY) OR client <> CAST(caller AS BINARY),
                        db_user = login, client = caller, writes = writes + 1, last_utc = UTC_TIMESTAMP(3);
                    LEAVE recording;
                END IF;
                SET attempt = attempt + 1;
            END WHILE;
        END recording;
    END IF;
END
-- next statement
SET SESSION lock_wait_timeout = CAST(COALESCE(@fencing_table_wait, @@lock_wait_timeout) AS UNSIGNED)
