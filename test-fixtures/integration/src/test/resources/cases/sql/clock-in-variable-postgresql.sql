-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 4

CREATE FUNCTION reap() RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  v_now timestamptz := clock_timestamp();
BEGIN
  UPDATE jobs SET status = 'pending', worker = NULL WHERE status = 'claimed' AND lease_expires_at < v_now;
  UPDATE jobs SET status = 'pending', worker = NULL WHERE status = 'claimed' AND lease_expires_at < v_now - interval '1 minute';
END $$;

CREATE FUNCTION reap_by(p_now timestamptz) RETURNS void LANGUAGE plpgsql AS $$
BEGIN

  -- expect: none
  UPDATE jobs SET status = 'pending', worker = NULL WHERE status = 'claimed' AND lease_expires_at < p_now;

END $$;

DO $$
DECLARE
  v_limit timestamptz;
BEGIN
  v_limit := now() - interval '1 minute';
  UPDATE jobs SET status = 'pending' WHERE status = 'claimed' AND lease_expires_at < v_limit;
END $$;
