-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

-- Unlike in JPQL, "this" is not the written row.
-- expect: MissingEpochPredicate
CREATE FUNCTION clear(this inventory, p_epoch bigint) RETURNS void LANGUAGE sql AS $$
UPDATE inventory SET quantity = 0, writer_epoch = p_epoch WHERE this.writer_epoch < p_epoch
$$;

-- expect: MissingEpochPredicate
UPDATE inventory SET quantity = 0, writer_epoch = :epoch FROM archive "this" WHERE this.writer_epoch < :epoch;
