DO '
BEGIN
    PERFORM set_config(''fencing.lock_timeout'', current_setting(''lock_timeout''), false);
    FOR attempt IN 1..10 LOOP
        PERFORM set_config(''lock_timeout'', CASE WHEN attempt <= 8 THEN attempt || ''00ms'' ELSE ''2s'' END, false);
        BEGIN
            LOCK TABLE "product" IN ACCESS EXCLUSIVE MODE;
            EXIT;
        EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
            IF attempt = 10 THEN
                RAISE lock_not_available USING MESSAGE =
                    ''A long transaction uses a table that Fencing guards. Run the migration again when it has ended.'';
            END IF;
            PERFORM pg_sleep(1);
        END;
    END LOOP;
    PERFORM set_config(''lock_timeout'', ''2s'', false);
END
'
-- next statement
CREATE TABLE IF NOT EXISTS fencing_guard_mode (
    table_name VARCHAR(128) PRIMARY KEY,
    mode       VARCHAR(8) NOT NULL CHECK (mode IN ('observe', 'enforce'))
)
-- next statement
GRANT SELECT ON fencing_guard_mode TO PUBLIC
-- next statement
CREATE TABLE IF NOT EXISTS "fencing_observed_write" (
    lane        INT NOT NULL,
    table_name  VARCHAR(128) NOT NULL,
    operation   VARCHAR(8) NOT NULL,
    writer_hash INT NOT NULL,
    db_user     VARCHAR(200) NOT NULL,
    client      VARCHAR(300) NOT NULL,
    shared      BOOLEAN NOT NULL,
    writes      BIGINT NOT NULL,
    last_utc    TIMESTAMP(3) NOT NULL,
    PRIMARY KEY (lane, table_name, operation, writer_hash)
)
-- next statement
INSERT INTO fencing_guard_mode VALUES ('product', 'enforce') ON CONFLICT DO NOTHING
-- next statement
UPDATE fencing_guard_mode SET mode = 'enforce' WHERE table_name IN ('product')
-- next statement
CREATE OR REPLACE FUNCTION "fencing_guard_product"() RETURNS trigger LANGUAGE plpgsql
    SECURITY DEFINER SET lock_timeout = '100ms' SET search_path FROM CURRENT AS '
BEGIN
    DECLARE
        observing boolean;
    BEGIN
        PERFORM pg_catalog.set_config(''search_path'', pg_catalog.current_setting(''search_path'') || '', pg_temp'', true);
        BEGIN
            observing := (SELECT mode = ''observe'' FROM fencing_guard_mode WHERE table_name = ''product'');
        EXCEPTION WHEN undefined_table THEN NULL;
        END;
        IF observing IS NULL THEN
            observing := NOT EXISTS (SELECT 1 FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
                WHERE t.tgrelid = TG_RELID AND t.tgname = TG_NAME AND strpos(p.prosrc, ''45FEN'') > 0);
        END IF;
        IF NOT observing THEN
            RAISE EXCEPTION USING ERRCODE = ''45FEN'', MESSAGE = TG_ARGV[0];
        END IF;
    END;
    DECLARE
        recorded pg_catalog.text := pg_catalog.current_setting(''fencing.observed'', true);
        kind pg_catalog.text := pg_catalog.format(''(%s %s)'', TG_RELID, TG_OP);
        caller pg_catalog.text;
        hash integer;
    BEGIN
        IF recorded IS NULL OR pg_catalog.strpos(recorded, kind) = 0 THEN
            PERFORM pg_catalog.set_config(''search_path'', pg_catalog.current_setting(''search_path'') || '', pg_temp'', true);
            PERFORM set_config(''fencing.observed'', concat(recorded, kind), true);
            caller := concat_ws('' at '', NULLIF(current_setting(''application_name''), ''''), host(inet_client_addr()));
            hash := hashtext(concat(session_user, '' '', caller)) & 1023;
            FOR free_lane IN 0..63 LOOP
                BEGIN
                    IF pg_try_advisory_xact_lock(hashtext(concat(''fencing '', ''product'', TG_OP)), hash * 64 + free_lane) THEN
                        INSERT INTO fencing_observed_write AS seen
                        VALUES (free_lane, ''product'', TG_OP, hash, session_user, caller, false, 1, clock_timestamp() AT TIME ZONE ''UTC'')
                        ON CONFLICT (lane, table_name, operation, writer_hash) DO UPDATE
                        SET shared = seen.shared OR seen.db_user <> excluded.db_user OR seen.client <> excluded.client,
                            db_user = excluded.db_user, client = excluded.client,
                            writes = seen.writes + 1, last_utc = excluded.last_utc;
                        EXIT;
                    END IF;
                EXCEPTION
                    WHEN serialization_failure THEN NULL;
                    WHEN OTHERS THEN
                        RAISE WARNING ''Fencing could not record an unfenced write: %'', SQLERRM;
                        EXIT;
                END;
            END LOOP;
        END IF;
    END;
    RETURN COALESCE(NEW, OLD);
END
'
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_insert ON "product"
-- next statement
CREATE TRIGGER zz_fencing_guard_insert BEFORE INSERT ON "product" FOR EACH ROW
    WHEN (CASE WHEN current_setting('fencing.non_job', true) = 'on' THEN false
        ELSE NULLIF(current_setting('fencing.epoch', true), '')::bigint IS NULL END)
    EXECUTE FUNCTION "fencing_guard_product"('Fenced out: a write to product needs a fenced transaction. For manual edits only: SET LOCAL fencing.non_job = ''on''')
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_update ON "product"
-- next statement
CREATE TRIGGER zz_fencing_guard_update BEFORE UPDATE ON "product" FOR EACH ROW
    WHEN (CASE WHEN current_setting('fencing.non_job', true) = 'on' THEN false
        ELSE NULLIF(current_setting('fencing.epoch', true), '')::bigint IS NULL END)
    EXECUTE FUNCTION "fencing_guard_product"('Fenced out: a write to product needs a fenced transaction. For manual edits only: SET LOCAL fencing.non_job = ''on''')
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_stored ON "product"
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_unstored ON "product"
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_delete ON "product"
-- next statement
CREATE TRIGGER zz_fencing_guard_delete BEFORE DELETE ON "product" FOR EACH ROW
    WHEN (CASE WHEN current_setting('fencing.non_job', true) = 'on' THEN false
        ELSE NULLIF(current_setting('fencing.epoch', true), '')::bigint IS NULL END)
    EXECUTE FUNCTION "fencing_guard_product"('Fenced out: a write to product needs a fenced transaction. For manual edits only: SET LOCAL fencing.non_job = ''on''')
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_truncate ON "product"
-- next statement
CREATE TRIGGER zz_fencing_guard_truncate BEFORE TRUNCATE ON "product" FOR EACH STATEMENT
    EXECUTE FUNCTION "fencing_guard_product"('Fenced out: product is fenced and cannot be truncated')
-- next statement
DO '
BEGIN
    PERFORM set_config(''lock_timeout'', saved, false) FROM current_setting(''fencing.lock_timeout'', true) AS saved
     WHERE saved <> '''';
END
'
