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
CREATE OR REPLACE FUNCTION "fencing_guard_product"() RETURNS trigger LANGUAGE plpgsql AS $guard$
BEGIN
    RAISE EXCEPTION USING ERRCODE = '45FEN', MESSAGE = TG_ARGV[0];
END
$guard$
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_insert ON "product"
-- next statement
CREATE TRIGGER zz_fencing_guard_insert BEFORE INSERT ON "product" FOR EACH ROW
    WHEN (CASE WHEN current_setting('fencing.non_job', true) = 'on' THEN false
        ELSE NULLIF(current_setting('fencing.epoch', true), '')::bigint IS NULL END)
    EXECUTE FUNCTION "fencing_guard_product"('Fenced out: a write to product needs a fenced transaction, a presented epoch or NonJobWrite')
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_update ON "product"
-- next statement
CREATE TRIGGER zz_fencing_guard_update BEFORE UPDATE ON "product" FOR EACH ROW
    WHEN (CASE WHEN current_setting('fencing.non_job', true) = 'on' THEN false
        ELSE NULLIF(current_setting('fencing.epoch', true), '')::bigint IS NULL END)
    EXECUTE FUNCTION "fencing_guard_product"('Fenced out: a write to product needs a fenced transaction, a presented epoch or NonJobWrite')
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
    EXECUTE FUNCTION "fencing_guard_product"('Fenced out: a write to product needs a fenced transaction, a presented epoch or NonJobWrite')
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
