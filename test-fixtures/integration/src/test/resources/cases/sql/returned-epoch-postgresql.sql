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

-- In a record, the epoch is the field that the incremented column is returned as.
-- expect: none
CREATE PROCEDURE renamed_field() LANGUAGE plpgsql AS $$ DECLARE v record; BEGIN
  UPDATE jobs j SET status = 'claimed', lease_epoch = j.lease_epoch + 1 WHERE j.id = 7 AND j.status = 'due'
  RETURNING id, j.lease_epoch AS mine INTO v;
  DELETE FROM inventory WHERE writer_epoch < v.mine;
END $$;

-- expect: none
CREATE PROCEDURE whole_row() LANGUAGE plpgsql AS $$ DECLARE v record; BEGIN
  UPDATE jobs j SET status = 'claimed', lease_epoch = j.lease_epoch + 1 WHERE j.id = 7 AND j.status = 'due'
  RETURNING j.* INTO v;
  DELETE FROM inventory WHERE writer_epoch < v.lease_epoch;
END $$;

-- expect: EpochNotFromClaim
CREATE PROCEDURE other_field() LANGUAGE plpgsql AS $$ DECLARE v record; BEGIN
  UPDATE jobs j SET status = 'claimed', lease_epoch = j.lease_epoch + 1 WHERE j.id = 7 AND j.status = 'due'
  RETURNING id, attempts AS lease_epoch INTO v;
  DELETE FROM inventory WHERE writer_epoch < v.lease_epoch;
END $$;

-- expect: EpochNotFromClaim
CREATE PROCEDURE hidden_field() LANGUAGE plpgsql AS $$ DECLARE v record; BEGIN
  UPDATE jobs j SET status = 'claimed', lease_epoch = j.lease_epoch + 1 WHERE j.id = 7 AND j.status = 'due'
  RETURNING attempts AS lease_epoch, * INTO v;
  DELETE FROM inventory WHERE writer_epoch < v.lease_epoch;
END $$;

-- Neither the old value nor a column of a joined table is the new epoch.
-- expect: EpochNotFromClaim
CREATE PROCEDURE old_value() LANGUAGE plpgsql AS $$ DECLARE v bigint; BEGIN
  UPDATE jobs j SET status = 'claimed', lease_epoch = j.lease_epoch + 1 WHERE j.id = 7 AND j.status = 'due'
  RETURNING old.lease_epoch INTO v;
  DELETE FROM inventory WHERE writer_epoch < v;
END $$;

-- expect: EpochNotFromClaim
CREATE PROCEDURE joined_table() LANGUAGE plpgsql AS $$ DECLARE v bigint; BEGIN
  UPDATE jobs j SET status = 'claimed', lease_epoch = j.lease_epoch + 1 FROM archive o WHERE j.id = 7 AND j.status = 'due'
  RETURNING o.lease_epoch INTO v;
  DELETE FROM inventory WHERE writer_epoch < v;
END $$;

UPDATE jobs j SET status = 'claimed', lease_epoch = j.lease_epoch + 1 FROM archive o WHERE j.id = 7 AND j.status = 'due'
RETURNING new.lease_epoch AS claimed, o.lease_epoch AS archived \gset

-- expect: none
DELETE FROM inventory WHERE writer_epoch < :claimed;

-- expect: EpochNotFromClaim
DELETE FROM inventory WHERE writer_epoch < :archived;

UPDATE jobs j SET status = 'claimed', lease_epoch = j.lease_epoch + 1 FROM archive new WHERE j.id = 7 AND j.status = 'due'
RETURNING new.lease_epoch AS joined \gset

-- expect: EpochNotFromClaim
DELETE FROM inventory WHERE writer_epoch < :joined;
