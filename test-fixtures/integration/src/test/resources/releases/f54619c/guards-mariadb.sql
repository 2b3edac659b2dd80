-- Guards for the declared tables, for MySQL and MariaDB, as mvn fencing:guards writes them.
-- What they refuse, and what they cannot: mvn fencing:explain -Dpage=guards
-- They may be written and run again.

DELIMITER //

DROP TRIGGER IF EXISTS `fencing_guard_inventory_update`//
CREATE TRIGGER `fencing_guard_inventory_update` AFTER UPDATE ON `inventory` FOR EACH ROW
BEGIN
    IF NEW.`writer_epoch` IS NULL OR NEW.`writer_epoch` < OLD.`writer_epoch` OR NEW.`writer_epoch` = OLD.`writer_epoch` THEN
        SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: an update of inventory must store a newer writer_epoch';
    END IF;
END//

DROP TRIGGER IF EXISTS `fencing_guard_inventory_delete`//
CREATE TRIGGER `fencing_guard_inventory_delete` BEFORE DELETE ON `inventory` FOR EACH ROW
BEGIN
    IF CAST(@fencing_epoch AS SIGNED) IS NULL OR CAST(@fencing_epoch AS SIGNED) <= OLD.`writer_epoch` THEN
        SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: a delete from inventory must present an epoch newer than the row';
    END IF;
END//

DROP TRIGGER IF EXISTS `fencing_guard_jobs_update`//
CREATE TRIGGER `fencing_guard_jobs_update` AFTER UPDATE ON `jobs` FOR EACH ROW
BEGIN
    IF NEW.`lease_epoch` IS NULL OR NEW.`lease_epoch` < OLD.`lease_epoch` THEN
        SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: lease_epoch of jobs counts claims and never goes back';
    END IF;
END//

DELIMITER ;
