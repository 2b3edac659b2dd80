-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT, counts:writer_epoch:REENTRANT
-- claimTables: jobs:lease_epoch:status

-- Each element is the epoch of one claim.
CREATE PROCEDURE finish(ids bigint[], epochs bigint[]) LANGUAGE plpgsql AS $$
DECLARE
  i int;
BEGIN
  FOR i IN 1 .. array_length(ids, 1) LOOP
    UPDATE jobs SET status = 'done' WHERE id = ids[i] AND lease_epoch = epochs[i];
  END LOOP;
END $$;

CREATE PROCEDURE clear_all(epochs bigint[]) LANGUAGE plpgsql AS $$
DECLARE
  e bigint;
BEGIN
  FOREACH e IN ARRAY epochs LOOP
    UPDATE inventory SET quantity = 0, writer_epoch = e WHERE writer_epoch < e;
  END LOOP;
END $$;

CREATE PROCEDURE finish_pairs(pairs bigint[]) LANGUAGE plpgsql AS $$
DECLARE
  pair bigint[];
BEGIN
  FOREACH pair SLICE 1 IN ARRAY pairs LOOP
    UPDATE jobs SET status = 'done' WHERE id = pair[1] AND lease_epoch = pair[2];
  END LOOP;
END $$;

CREATE PROCEDURE finish_rows(p_ids bigint[], p_epochs bigint[]) LANGUAGE plpgsql AS $$
DECLARE
  r record;
BEGIN
  FOR r IN SELECT * FROM unnest(p_ids, p_epochs) AS t (id, epoch) LOOP
    UPDATE jobs SET status = 'done' WHERE id = r.id AND lease_epoch = r.epoch;
  END LOOP;
END $$;

CREATE PROCEDURE finish_rows2(p_ids bigint[], p_epochs bigint[]) LANGUAGE plpgsql AS $$
DECLARE
  v_id bigint; v_epoch bigint;
BEGIN
  FOR v_id, v_epoch IN SELECT t.id, t.epoch FROM unnest(p_ids, p_epochs) AS t (id, epoch) LOOP
    UPDATE jobs SET status = 'done' WHERE id = v_id AND lease_epoch = v_epoch;
  END LOOP;
END $$;

-- expect: EpochNotFromClaim
CREATE PROCEDURE clear_now() LANGUAGE plpgsql AS $$
DECLARE
  e bigint; es bigint[] := ARRAY(SELECT lease_epoch FROM jobs);
BEGIN
  FOREACH e IN ARRAY es LOOP
    UPDATE inventory SET quantity = 0, writer_epoch = e WHERE writer_epoch < e;
  END LOOP;
END $$;

-- expect: EpochNotFromClaim
CREATE PROCEDURE clear_listed() LANGUAGE plpgsql AS $$
DECLARE
  e bigint;
BEGIN
  FOREACH e IN ARRAY ARRAY[1, 2, 3] LOOP
    UPDATE inventory SET quantity = 0, writer_epoch = e WHERE writer_epoch < e;
  END LOOP;
END $$;

CREATE PROCEDURE finish_json(p_rows jsonb) LANGUAGE plpgsql AS $$
DECLARE
  r record; claim jsonb;
BEGIN
  FOR r IN SELECT * FROM jsonb_to_recordset(p_rows) AS d (id bigint, epoch bigint) LOOP
    UPDATE jobs SET status = 'done' WHERE id = r.id AND lease_epoch = r.epoch;
  END LOOP;
  FOR claim IN SELECT * FROM jsonb_array_elements(p_rows) LOOP
    UPDATE jobs SET status = 'done' WHERE id = (claim ->> 'id')::bigint AND lease_epoch = (claim ->> 'epoch')::bigint;
  END LOOP;
END $$;

-- expect: UnfencedAcknowledgement
CREATE PROCEDURE finish_stuck() LANGUAGE plpgsql AS $$
DECLARE
  r record;
BEGIN
  FOR r IN SELECT id, lease_epoch AS epoch FROM jobs WHERE status = 'claimed' LOOP
    UPDATE jobs SET status = 'done' WHERE id = r.id AND lease_epoch = r.epoch;
  END LOOP;
END $$;

CREATE PROCEDURE finish_copy(p_epochs bigint[]) LANGUAGE plpgsql AS $$
DECLARE
  v_epoch bigint;
BEGIN
  v_epoch := p_epochs[1];
  UPDATE jobs SET status = 'done' WHERE id = 1 AND lease_epoch = v_epoch;
END $$;

-- expect: EpochNotFromClaim
CREATE PROCEDURE add_up(p_epochs bigint[]) LANGUAGE plpgsql AS $$
DECLARE
  v_epoch bigint;
BEGIN
  v_epoch := p_epochs[1] + p_epochs[2];
  UPDATE inventory SET quantity = 0, writer_epoch = v_epoch WHERE writer_epoch < v_epoch;
END $$;

-- The table hides the variable of the loop.
-- expect: EpochNotFromClaim
CREATE PROCEDURE hidden(p_epochs bigint[]) LANGUAGE plpgsql AS $$
DECLARE
  r record;
BEGIN
  FOR r IN SELECT epoch FROM unnest(p_epochs) AS t (epoch) LOOP
    UPDATE inventory i SET quantity = 0 FROM stock r WHERE r.sku = i.sku AND i.writer_epoch < r.epoch;
  END LOOP;
END $$;

-- The column may be called as in the table.
UPDATE inventory i SET quantity = d.quantity, writer_epoch = d.writer_epoch
  FROM jsonb_to_recordset(:rows::jsonb) AS d (sku text, quantity int, writer_epoch bigint)
 WHERE i.sku = d.sku AND i.writer_epoch < d.writer_epoch;

UPDATE jobs j SET status = 'done'
  FROM (SELECT unnest(:ids::bigint[]) AS id, unnest(:epochs::bigint[]) AS lease_epoch) d
 WHERE j.id = d.id AND j.lease_epoch = d.lease_epoch;

CREATE PROCEDURE finish(p_rows jsonb) LANGUAGE plpgsql AS $$
DECLARE
  r jsonb;
BEGIN
  FOR r IN SELECT jsonb_array_elements(p_rows) LOOP
    UPDATE jobs SET status = 'done' WHERE id = (r ->> 'id')::bigint AND lease_epoch = (r ->> 'epoch')::bigint;
  END LOOP;
END $$;

CREATE PROCEDURE finish2(p_epochs bigint[]) LANGUAGE plpgsql AS $$
DECLARE
  e bigint;
BEGIN
  FOR e IN SELECT unnest(p_epochs) LOOP
    UPDATE inventory SET quantity = 0, writer_epoch = e WHERE writer_epoch < e;
  END LOOP;
  FOR i IN array_lower(p_epochs, 1) .. array_upper(p_epochs, 1) LOOP
    e := p_epochs[i];
    UPDATE inventory SET quantity = 0, writer_epoch = p_epochs[i] WHERE writer_epoch < p_epochs[i];
  END LOOP;
END $$;
