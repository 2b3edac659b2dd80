-- dialect: oracle
-- tables: inventory:writer_epoch:STRICT

-- Oracle binds by place: two names for one value are the same token, whatever they are.
CREATE OR REPLACE PROCEDURE take (p_sku IN VARCHAR2, p_n IN NUMBER, p_epoch IN NUMBER) IS
BEGIN
  EXECUTE IMMEDIATE
    'UPDATE inventory SET quantity = quantity - :1, writer_epoch = :2 WHERE sku = :3 AND writer_epoch < :4'
    USING p_n, p_epoch, p_sku, p_epoch;
END;
/

CREATE OR REPLACE PROCEDURE take_by_name (p_sku IN VARCHAR2, p_n IN NUMBER, p_epoch IN NUMBER) IS
BEGIN
  EXECUTE IMMEDIATE
    'UPDATE inventory SET quantity = quantity - :n, writer_epoch = :e WHERE sku = :s AND writer_epoch < :e'
    USING p_n, p_epoch, p_sku, p_epoch;
END;
/

-- One name, two values: the second place is not given the epoch.
-- expect: EpochNotFromClaim
CREATE OR REPLACE PROCEDURE take_wrongly (p_sku IN VARCHAR2, p_n IN NUMBER, p_epoch IN NUMBER) IS
BEGIN
  EXECUTE IMMEDIATE
    'UPDATE inventory SET quantity = quantity - :n, writer_epoch = :e WHERE sku = :s AND writer_epoch < :e'
    USING p_n, p_epoch, p_sku, p_n;
END;
/

-- expect: EpochNotAdvanced
CREATE OR REPLACE PROCEDURE take_other (p_sku IN VARCHAR2, p_n IN NUMBER, p_epoch IN NUMBER) IS
BEGIN
  EXECUTE IMMEDIATE
    'UPDATE inventory SET quantity = quantity - :1, writer_epoch = :2 WHERE sku = :3 AND writer_epoch < :4'
    USING p_n, p_n, p_sku, p_epoch;
END;
/

-- In a block a name is bound once.
CREATE OR REPLACE PROCEDURE take_in_block (p_sku IN VARCHAR2, p_epoch IN NUMBER) IS
BEGIN
  EXECUTE IMMEDIATE
    'BEGIN UPDATE inventory SET quantity = 0, writer_epoch = :e WHERE sku = :s AND writer_epoch < :e; END;'
    USING p_epoch, p_sku;
END;
/

-- expect: EpochNotFromClaim
CREATE OR REPLACE PROCEDURE clear_all (p_sku IN VARCHAR2) IS
BEGIN
  EXECUTE IMMEDIATE 'DELETE FROM inventory WHERE sku = :1 AND writer_epoch < :2' USING p_sku, 42;
END;
/
