-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

CREATE FUNCTION work_once(p_worker text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  v_id bigint;
  v_epoch bigint;
BEGIN
  UPDATE jobs SET status = 'claimed', worker = p_worker, lease_epoch = lease_epoch + 1
   WHERE id = (SELECT id FROM jobs WHERE status = 'new' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
  RETURNING id, lease_epoch INTO v_id, v_epoch;
  IF v_id IS NULL THEN RETURN; END IF;

  UPDATE inventory SET quantity = 0, writer_epoch = v_epoch WHERE writer_epoch < v_epoch;

  UPDATE jobs SET status = 'done' WHERE id = v_id AND lease_epoch = v_epoch;
END $$;

CREATE FUNCTION work_rows() RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  job jobs;
BEGIN
  UPDATE jobs AS j SET status = 'claimed', lease_epoch = j.lease_epoch + 1 WHERE status = 'new' AND id = 7 RETURNING * INTO job;

  UPDATE inventory SET quantity = 0, writer_epoch = job.lease_epoch WHERE writer_epoch < job.lease_epoch;

  -- expect: UnfencedAcknowledgement
  UPDATE jobs SET status = 'done' WHERE id = job.id AND lease_epoch = job.attempts;
END $$;

-- A counter that anybody moves says nothing of a claim.
-- expect: EpochNotFromClaim
CREATE FUNCTION count_up() RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  v_epoch bigint;
BEGIN
  UPDATE counters SET n = n + 1 RETURNING n INTO v_epoch;
  UPDATE inventory SET quantity = 0, writer_epoch = v_epoch WHERE writer_epoch < v_epoch;
END $$;

-- What is read behind the claim may be another one's.
-- expect: EpochNotFromClaim
CREATE FUNCTION read_again(p_id bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  v_epoch bigint;
BEGIN
  UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1 WHERE id = p_id AND status = 'new';
  SELECT lease_epoch INTO v_epoch FROM jobs WHERE id = p_id;
  UPDATE inventory SET quantity = 0, writer_epoch = v_epoch WHERE writer_epoch < v_epoch;
END $$;
