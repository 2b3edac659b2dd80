-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

CREATE OR REPLACE PROCEDURE a(p_sku text, p_epoch bigint DEFAULT NULL) LANGUAGE plpgsql AS $$
DECLARE
  c_epoch CONSTANT bigint := p_epoch;
  v_epoch bigint DEFAULT p_epoch;
  w_epoch bigint;
BEGIN
  IF p_epoch IS NULL THEN RAISE EXCEPTION 'no epoch'; END IF;
  UPDATE inventory SET quantity = 0, writer_epoch = c_epoch WHERE sku = p_sku AND writer_epoch < c_epoch;
  UPDATE inventory SET quantity = 0, writer_epoch = v_epoch WHERE sku = p_sku AND writer_epoch < v_epoch;
  SELECT p_epoch INTO w_epoch;
  UPDATE inventory SET quantity = 0, writer_epoch = w_epoch WHERE sku = p_sku AND writer_epoch < w_epoch;
END $$;

CREATE OR REPLACE FUNCTION b(INOUT p_epoch bigint, VARIADIC skus text[]) LANGUAGE plpgsql AS $$
BEGIN
  UPDATE inventory SET quantity = 0, writer_epoch = p_epoch WHERE sku = ANY (skus) AND writer_epoch < p_epoch;
END $$;

CREATE OR REPLACE FUNCTION c(p_epoch bigint) RETURNS SETOF text LANGUAGE plpgsql AS $$
BEGIN
  RETURN QUERY UPDATE inventory SET quantity = 0, writer_epoch = p_epoch WHERE writer_epoch < p_epoch RETURNING sku;
  RETURN QUERY EXECUTE 'UPDATE inventory SET quantity = 0, writer_epoch = $1 WHERE writer_epoch < $1 RETURNING sku' USING p_epoch;
  EXECUTE format('UPDATE %I SET quantity = 0, writer_epoch = %L WHERE writer_epoch < %L', 'inventory', p_epoch, p_epoch);
END $$;

CREATE OR REPLACE FUNCTION d(p jsonb) RETURNS void LANGUAGE sql AS $$
  UPDATE inventory SET quantity = (p ->> 'quantity')::int, writer_epoch = (p ->> 'epoch')::bigint
   WHERE sku = p ->> 'sku' AND writer_epoch < (p ->> 'epoch')::bigint;
$$;

CREATE OR REPLACE FUNCTION e(p_sku text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  v_epoch bigint := nullif(current_setting('fencing.epoch', true), '')::bigint;
BEGIN
  UPDATE inventory SET quantity = 0, writer_epoch = v_epoch WHERE sku = p_sku AND writer_epoch < v_epoch;
END $$;

CREATE OR REPLACE FUNCTION f(p_epoch bigint) RETURNS void LANGUAGE plpgsql AS $$
<<outer_block>>
DECLARE
  r inventory%ROWTYPE;
BEGIN
  FOR r IN SELECT * FROM inventory WHERE quantity < 0 FOR UPDATE LOOP
    UPDATE inventory SET quantity = 0, writer_epoch = f.p_epoch WHERE sku = r.sku AND writer_epoch < f.p_epoch;
    CONTINUE WHEN FOUND;
    RAISE NOTICE 'fenced out: %', r.sku;
  END LOOP outer_block;
END $$;

UPDATE inventory SET quantity = 0, writer_epoch = nullif(current_setting('fencing.epoch', true), '')::bigint
 WHERE writer_epoch < nullif(current_setting('fencing.epoch', true), '')::bigint;

-- expect: EpochNotFromClaim
CREATE OR REPLACE FUNCTION g(p_n bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  v_epoch bigint;
BEGIN
  SELECT p_n + 1 INTO v_epoch;
  UPDATE inventory SET quantity = 0, writer_epoch = v_epoch WHERE writer_epoch < v_epoch;
END $$;

-- expect: EpochNotFromClaim
CREATE OR REPLACE FUNCTION h(p_n bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  v_epoch bigint := nullif(7, p_n);
BEGIN
  UPDATE inventory SET quantity = 0, writer_epoch = v_epoch WHERE writer_epoch < v_epoch;
END $$;
