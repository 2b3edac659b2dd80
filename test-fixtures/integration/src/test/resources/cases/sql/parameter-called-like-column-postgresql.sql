-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

CREATE FUNCTION clear(sku text, writer_epoch bigint) RETURNS void LANGUAGE sql AS $$
  UPDATE inventory i SET quantity = 0, writer_epoch = clear.writer_epoch
   WHERE i.sku = clear.sku AND i.writer_epoch < clear.writer_epoch
$$;

CREATE FUNCTION clear_all(writer_epoch bigint) RETURNS void LANGUAGE sql AS $$

  -- Both are the column.
  -- expect: EpochNotFromClaim
  UPDATE inventory i SET quantity = 0, writer_epoch = writer_epoch WHERE i.writer_epoch < writer_epoch;

$$;
