-- dialect: postgresql
-- tables: inventory
-- claimTables: jobs

-- expect: UnfencedClaim
CREATE PROCEDURE take_0(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  SELECT id INTO v FROM jobs WHERE status = 'pending';
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = v;
END $$;

-- expect: UnfencedClaim
CREATE PROCEDURE take_1(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  SELECT id INTO v FROM jobs WHERE status = 'pending' FOR SHARE;
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = v;
END $$;

-- expect: UnfencedClaim
CREATE PROCEDURE take_2(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  SELECT id INTO v FROM jobs WHERE status = 'pending' FOR UPDATE;
  COMMIT;
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = v;
END $$;

-- expect: UnfencedClaim
CREATE PROCEDURE take_3(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  SELECT id INTO v FROM jobs WHERE status = 'pending' FOR UPDATE;
  v := v + 1;
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = v;
END $$;

-- expect: UnfencedClaim
CREATE PROCEDURE take_4(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  SELECT id INTO v FROM jobs WHERE status = 'pending' FOR UPDATE;
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = p;
END $$;

-- expect: UnfencedClaim
CREATE PROCEDURE take_5(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  SELECT parent INTO v FROM jobs WHERE status = 'pending' FOR UPDATE;
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = v;
END $$;

-- expect: UnfencedClaim
CREATE PROCEDURE take_6(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  SELECT id INTO v FROM jobs LIMIT 1 FOR UPDATE;
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = v;
END $$;

-- expect: none
CREATE PROCEDURE take_7(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  SELECT * INTO r FROM jobs WHERE status = 'pending' LIMIT 1 FOR UPDATE;
  UPDATE jobs SET status = 'claimed', lease_epoch = r.lease_epoch + 1 WHERE id = r.id;
END $$;

-- expect: none
CREATE PROCEDURE take_8(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  FOR r IN SELECT id FROM jobs WHERE status = 'pending' FOR UPDATE LOOP UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = r.id;
  END LOOP;
END $$;

-- expect: UnfencedClaim
CREATE PROCEDURE take_9(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  FOR r IN SELECT id FROM jobs WHERE status = 'pending' FOR UPDATE LOOP UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = r.id;
  COMMIT;
  END LOOP;
END $$;

-- expect: none
CREATE PROCEDURE take_10(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  PERFORM 1 FROM jobs WHERE status = 'pending' AND id = p FOR UPDATE;
  IF NOT FOUND THEN RETURN;
  END IF;
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = p;
END $$;

-- expect: UnfencedClaim
CREATE PROCEDURE take_11(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  PERFORM 1 FROM jobs WHERE status = 'pending' AND id = p FOR UPDATE;
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = p;
END $$;

-- expect: none
CREATE PROCEDURE take_12(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  SELECT * INTO r FROM jobs WHERE id = p FOR UPDATE;
  IF r.lease_expires_at < now() THEN UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = p;
  END IF;
END $$;

-- expect: UnfencedClaim
CREATE PROCEDURE take_13(p bigint) LANGUAGE plpgsql AS $$
DECLARE v bigint; r record;
BEGIN
  SELECT * INTO r FROM jobs WHERE id = p FOR UPDATE;
  IF r.status = 'pending' THEN NULL;
  ELSE UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = p;
  END IF;
END $$;
