-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

-- A claim returns its epoch only as a plain column, with or without a qualifier and an alias.
-- expect: none
CREATE PROCEDURE aliased() LANGUAGE plpgsql AS $$ DECLARE v bigint; BEGIN
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = 7 AND status = 'due'
  RETURNING jobs.lease_epoch AS mine INTO v;
  DELETE FROM inventory WHERE writer_epoch < v;
END $$;

-- expect: EpochNotFromClaim
CREATE PROCEDURE computed() LANGUAGE plpgsql AS $$ DECLARE v bigint; BEGIN
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = 7 AND status = 'due'
  RETURNING 100 + jobs.lease_epoch INTO v;
  DELETE FROM inventory WHERE writer_epoch < v;
END $$;

UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = 7 AND status = 'due'
RETURNING jobs.lease_epoch mine, 100 + jobs.lease_epoch AS computed, attempts AS lease_epoch \gset

-- expect: none
DELETE FROM inventory WHERE writer_epoch < :mine;

-- expect: EpochNotFromClaim
DELETE FROM inventory WHERE writer_epoch < :computed;

-- expect: EpochNotFromClaim
DELETE FROM inventory WHERE writer_epoch < :lease_epoch;
