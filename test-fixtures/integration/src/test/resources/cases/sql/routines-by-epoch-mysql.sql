-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 2

DELIMITER ;;
CREATE DEFINER=`shop`@`localhost` PROCEDURE `take`(IN `p_sku` varchar(40), IN `p_epoch` bigint unsigned)
    MODIFIES SQL DATA
    SQL SECURITY INVOKER
    COMMENT 'takes one'
main: BEGIN
  DECLARE v_epoch BIGINT UNSIGNED DEFAULT p_epoch;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
  START TRANSACTION;
  UPDATE `inventory` SET `quantity` = `quantity` - 1, `writer_epoch` = v_epoch WHERE `sku` = p_sku AND `writer_epoch` < v_epoch;
  IF ROW_COUNT() = 0 THEN
    ROLLBACK;
    LEAVE main;
  END IF;
  SET @e = p_epoch;
  PREPARE s FROM 'UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < ?';
  EXECUTE s USING @e, @e;
  DEALLOCATE PREPARE s;
  COMMIT;
END ;;
DELIMITER ;
