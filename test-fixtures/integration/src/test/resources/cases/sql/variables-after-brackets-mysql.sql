-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT

DELIMITER //

CREATE PROCEDURE restock(p_sku VARCHAR(40), p_epoch BIGINT)
BEGIN
  DECLARE v_count INT;
  -- The AS in the cast does not end the list of assignments.
  SET v_count = CAST('1' AS SIGNED), p_epoch = 9223372036854775807;

  -- expect: EpochNotFromClaim
  UPDATE inventory SET quantity = v_count, writer_epoch = p_epoch WHERE sku = p_sku AND writer_epoch < p_epoch;

END//
