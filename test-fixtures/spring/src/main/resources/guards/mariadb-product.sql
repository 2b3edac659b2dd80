SET @fencing_table_wait = @@SESSION.lock_wait_timeout
-- next statement
SET SESSION lock_wait_timeout = 2
-- next statement
DROP TRIGGER IF EXISTS `fencing_guard_product_insert`
-- next statement
CREATE TRIGGER `fencing_guard_product_insert` BEFORE INSERT ON `product` FOR EACH ROW
BEGIN
    IF CASE WHEN @fencing_non_job = 1 THEN false
        ELSE CAST(@fencing_epoch AS SIGNED) IS NULL END THEN
        SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: a write to product needs a fenced transaction, a presented epoch or NonJobWrite';
    END IF;
END
-- next statement
DROP TRIGGER IF EXISTS `fencing_guard_product_update`
-- next statement
CREATE TRIGGER `fencing_guard_product_update` AFTER UPDATE ON `product` FOR EACH ROW
BEGIN
    IF CASE WHEN @fencing_non_job = 1 THEN false
        ELSE CAST(@fencing_epoch AS SIGNED) IS NULL END THEN
        SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: a write to product needs a fenced transaction, a presented epoch or NonJobWrite';
    END IF;
END
-- next statement
DROP TRIGGER IF EXISTS `fencing_guard_product_delete`
-- next statement
CREATE TRIGGER `fencing_guard_product_delete` BEFORE DELETE ON `product` FOR EACH ROW
BEGIN
    IF CASE WHEN @fencing_non_job = 1 THEN false
        ELSE CAST(@fencing_epoch AS SIGNED) IS NULL END THEN
        SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: a write to product needs a fenced transaction, a presented epoch or NonJobWrite';
    END IF;
END
-- next statement
SET SESSION lock_wait_timeout = CAST(COALESCE(@fencing_table_wait, @@lock_wait_timeout) AS UNSIGNED)
