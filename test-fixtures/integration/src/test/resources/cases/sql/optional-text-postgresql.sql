-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

-- Whichever filters are asked for, the predicate is among them.
CREATE FUNCTION clear(p_epoch bigint, p_sku text, p_location text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  q text := 'UPDATE inventory SET quantity = 0, writer_epoch = $1 WHERE writer_epoch < $1';
BEGIN
  IF p_sku IS NOT NULL THEN
    q := q || ' AND sku = $2';
  END IF;
  IF p_location IS NOT NULL THEN
    q := q || ' AND location = $3';
  END IF;
  EXECUTE q USING p_epoch, p_sku, p_location;
END
$$;

CREATE FUNCTION clear_later(p_epoch bigint, p_note text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  q text;
BEGIN
  q := 'UPDATE inventory SET quantity = 0, writer_epoch = $1';
  IF p_note IS NOT NULL THEN
    q := q || ', note = $2';
  END IF;
  q := q || ' WHERE writer_epoch < $1';
  EXECUTE q USING p_epoch, p_note;
END
$$;

-- One of them lets other rows in.
-- expect: MissingEpochPredicate
CREATE FUNCTION clear_or(p_epoch bigint, p_sku text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  q text := 'UPDATE inventory SET quantity = 0, writer_epoch = $1 WHERE writer_epoch < $1';
BEGIN
  IF p_sku IS NOT NULL THEN
    q := q || ' OR sku = $2';
  END IF;
  EXECUTE q USING p_epoch, p_sku;
END
$$;

-- The predicate itself is optional.
-- expect: MissingEpochPredicate
CREATE FUNCTION clear_maybe(p_epoch bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  q text := 'DELETE FROM inventory WHERE quantity = 0';
BEGIN
  IF p_epoch IS NOT NULL THEN
    q := q || ' AND writer_epoch < $1';
  END IF;
  EXECUTE q USING p_epoch;
END
$$;

-- What is added comes from outside.
-- expect: MissingEpochPredicate
CREATE FUNCTION clear_where(p_epoch bigint, p_filter text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  q text := 'DELETE FROM inventory WHERE writer_epoch < $1';
BEGIN
  IF p_filter IS NOT NULL THEN
    q := q || p_filter;
  END IF;
  EXECUTE q USING p_epoch;
END
$$;
