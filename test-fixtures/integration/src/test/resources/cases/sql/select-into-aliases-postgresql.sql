-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

-- The alias is not part of the value that the variable receives.
-- expect: MissingEpochPredicate
DO $$ DECLARE v text; BEGIN
  SELECT 'DELETE FROM inventory' AS statement INTO v;
  EXECUTE v;
END $$;

-- expect: none
DO $$ DECLARE v text; BEGIN
  SELECT 'DELETE FROM stage' statement INTO v;
  EXECUTE v;
END $$;

-- expect: EpochNotFromClaim
CREATE PROCEDURE purge(p_epoch bigint) LANGUAGE plpgsql AS $$ DECLARE v bigint; BEGIN
  SELECT max(writer_epoch) p_epoch INTO v FROM inventory;
  DELETE FROM inventory WHERE writer_epoch < v;
END $$;
