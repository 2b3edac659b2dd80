-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

-- The names are known, whichever turn it is.
DO $$ DECLARE t text; BEGIN FOREACH t IN ARRAY ARRAY['orders', 'customer'] LOOP EXECUTE format('UPDATE %I SET note = NULL', t); END LOOP; END $$;

DO $$ DECLARE t text; BEGIN FOREACH t IN ARRAY ARRAY['orders', 'customer'] LOOP EXECUTE 'DELETE FROM ' || t; END LOOP; END $$;

-- expect: MissingEpochPredicate
DO $$ DECLARE t text; BEGIN FOREACH t IN ARRAY ARRAY['orders', 'inventory'] LOOP EXECUTE format('UPDATE %I SET note = NULL', t); END LOOP; END $$;

-- Of two that vary, nobody can say which meet.
-- expect: UnverifiableWrite
DO $$ DECLARE v text := 'SELECT * FROM '; t text := 'orders'; BEGIN
  IF random() < 0.5 THEN v := 'DELETE FROM '; END IF;
  IF random() < 0.5 THEN t := 'inventory'; END IF;
  EXECUTE v || t;
END $$;

-- expect: UnverifiableWrite
DO $$ DECLARE t text; BEGIN FOR t IN SELECT tablename FROM pg_tables LOOP EXECUTE format('UPDATE %I SET note = NULL', t); END LOOP; END $$;
