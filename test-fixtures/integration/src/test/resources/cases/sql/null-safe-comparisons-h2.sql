-- dialect: h2
-- tables: inventory:writer_epoch:STRICT

-- What is distinct from the token may be NULL, and GREATEST of NULL is NULL.
-- expect: EpochNotFromClaim
UPDATE inventory SET quantity = 0, writer_epoch = GREATEST(writer_epoch, :epoch)
 WHERE COALESCE(writer_epoch, 0) < :epoch AND writer_epoch IS DISTINCT FROM :epoch;

UPDATE inventory SET quantity = 0, writer_epoch = :epoch
 WHERE COALESCE(writer_epoch, 0) < :epoch AND writer_epoch IS DISTINCT FROM :epoch;

UPDATE inventory SET quantity = 0, writer_epoch = GREATEST(writer_epoch, :epoch)
 WHERE writer_epoch < :epoch AND writer_epoch IS DISTINCT FROM :epoch;
