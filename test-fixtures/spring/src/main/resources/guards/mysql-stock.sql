SET @fencing_table_wait = @@SESSION.lock_wait_timeout
-- next statement
SET SESSION lock_wait_timeout = 2
-- next statement
DROP TRIGGER IF EXISTS `fencing_guard_stock_update`
-- next statement
CREATE TRIGGER `fencing_guard_stock_update` AFTER UPDATE ON `stock` FOR EACH ROW
BEGIN
    IF CASE WHEN @fencing_non_job = 1 THEN NOT (NEW.`writer_epoch` <=> OLD.`writer_epoch`)
        ELSE NEW.`writer_epoch` IS NULL OR NEW.`writer_epoch` < OLD.`writer_epoch` END THEN
        SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: an update of stock must store the writer_epoch of its claim';
    END IF;
END
-- next statement
DROP TRIGGER IF EXISTS `fencing_guard_stock_delete`
-- next statement
CREATE TRIGGER `fencing_guard_stock_delete` BEFORE DELETE ON `stock` FOR EACH ROW
BEGIN
    IF CASE WHEN @fencing_non_job = 1 THEN false
        ELSE CAST(@fencing_epoch AS SIGNED) IS NULL OR CAST(@fencing_epoch AS SIGNED) < OLD.`writer_epoch` END THEN
        SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: a delete from stock must present an epoch newer than the row';
    END IF;
END
-- next statement
DROP TRIGGER IF EXISTS `fencing_guard_stock_insert`
-- next statement
SET SESSION lock_wait_timeout = CAST(COALESCE(@fencing_table_wait, @@lock_wait_timeout) AS UNSIGNED)
