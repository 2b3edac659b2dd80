-- dialect: oracle
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

CREATE OR REPLACE PACKAGE BODY stock AS
  g_rows PLS_INTEGER := 0;
  PROCEDURE take (p_sku IN inventory.sku%TYPE, p_epoch IN inventory.writer_epoch%TYPE DEFAULT NULL) IS
    l_epoch CONSTANT NUMBER := p_epoch;
  BEGIN
    UPDATE inventory SET quantity = quantity - 1, writer_epoch = l_epoch WHERE sku = p_sku AND writer_epoch < l_epoch;
    g_rows := SQL%ROWCOUNT;
    IF g_rows = 0 THEN RAISE_APPLICATION_ERROR(-20001, 'fenced out'); END IF;
  END take;

  FUNCTION put (p_sku VARCHAR2, p_n NUMBER, p_epoch NUMBER) RETURN BOOLEAN IS
  BEGIN
    -- expect: UnfencedInsert
    MERGE INTO inventory t USING (SELECT p_sku sku, p_n n, p_epoch epoch FROM dual) s ON (t.sku = s.sku)
    WHEN MATCHED THEN UPDATE SET t.quantity = s.n, t.writer_epoch = s.epoch WHERE t.writer_epoch < s.epoch
    WHEN NOT MATCHED THEN INSERT (sku, quantity, writer_epoch) VALUES (s.sku, s.n, s.epoch);
    RETURN SQL%ROWCOUNT > 0;
  END;

  PROCEDURE dyn (p_epoch NUMBER) IS
  BEGIN
    EXECUTE IMMEDIATE 'UPDATE inventory SET quantity = 0, writer_epoch = :e WHERE writer_epoch < :e' USING p_epoch, p_epoch;
    EXECUTE IMMEDIATE q'[DELETE FROM inventory WHERE writer_epoch < :1]' USING IN p_epoch;
  END;
END stock;
/
