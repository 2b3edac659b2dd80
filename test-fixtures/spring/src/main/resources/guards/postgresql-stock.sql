DO '
BEGIN
    PERFORM set_config(''fencing.lock_timeout'', current_setting(''lock_timeout''), false);
    FOR attempt IN 1..10 LOOP
        PERFORM set_config(''lock_timeout'', CASE WHEN attempt <= 8 THEN attempt || ''00ms'' ELSE ''2s'' END, false);
        BEGIN
            LOCK TABLE "stock" IN ACCESS EXCLUSIVE MODE;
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
CREATE OR REPLACE FUNCTION "fencing_guard_stock"() RETURNS trigger LANGUAGE plpgsql AS $guard$
BEGIN
    RAISE EXCEPTION USING ERRCODE = '45FEN', MESSAGE = TG_ARGV[0];
END
$guard$
-- next statement
CREATE OR REPLACE FUNCTION "fencing_guard_stock_stored"() RETURNS trigger LANGUAGE plpgsql AS $guard$
BEGIN
    PERFORM set_config('fencing.stored', 'yes', true);
    RETURN NEW;
END
$guard$
-- next statement
CREATE OR REPLACE FUNCTION "fencing_guard_stock_unstored"() RETURNS trigger LANGUAGE plpgsql AS $guard$
BEGIN
    IF current_setting('fencing.stored', true) IS DISTINCT FROM 'yes' THEN
        RAISE EXCEPTION USING ERRCODE = '45FEN', MESSAGE = TG_ARGV[0];
    END IF;
    PERFORM set_config('fencing.stored', 'no', true);
    RETURN NEW;
END
$guard$
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_insert ON "stock"
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_update ON "stock"
-- next statement
CREATE TRIGGER zz_fencing_guard_update BEFORE UPDATE ON "stock" FOR EACH ROW
    WHEN (CASE WHEN current_setting('fencing.non_job', true) = 'on' THEN NEW."writer_epoch" IS DISTINCT FROM OLD."writer_epoch"
        ELSE NEW."writer_epoch" IS NULL OR NEW."writer_epoch" < OLD."writer_epoch" END)
    EXECUTE FUNCTION "fencing_guard_stock"('Fenced out: an update of stock must store the writer_epoch of its claim')
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_stored ON "stock"
-- next statement
CREATE TRIGGER zz_fencing_guard_stored BEFORE UPDATE OF "writer_epoch" ON "stock" FOR EACH ROW
    WHEN (CASE WHEN current_setting('fencing.non_job', true) = 'on' THEN false
        ELSE NEW."writer_epoch" = OLD."writer_epoch" END)
    EXECUTE FUNCTION "fencing_guard_stock_stored"()
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_unstored ON "stock"
-- next statement
CREATE TRIGGER zz_fencing_guard_unstored BEFORE UPDATE ON "stock" FOR EACH ROW
    WHEN (CASE WHEN current_setting('fencing.non_job', true) = 'on' THEN false
        ELSE NEW."writer_epoch" = OLD."writer_epoch" END)
    EXECUTE FUNCTION "fencing_guard_stock_unstored"('Fenced out: an update of stock must store the writer_epoch of its claim')
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_delete ON "stock"
-- next statement
CREATE TRIGGER zz_fencing_guard_delete BEFORE DELETE ON "stock" FOR EACH ROW
    WHEN (CASE WHEN current_setting('fencing.non_job', true) = 'on' THEN false
        ELSE NULLIF(current_setting('fencing.epoch', true), '')::bigint IS NULL OR NULLIF(current_setting('fencing.epoch', true), '')::bigint < OLD."writer_epoch" END)
    EXECUTE FUNCTION "fencing_guard_stock"('Fenced out: a delete from stock must present an epoch newer than the row')
-- next statement
DROP TRIGGER IF EXISTS zz_fencing_guard_truncate ON "stock"
-- next statement
CREATE TRIGGER zz_fencing_guard_truncate BEFORE TRUNCATE ON "stock" FOR EACH STATEMENT
    EXECUTE FUNCTION "fencing_guard_stock"('Fenced out: stock is fenced and cannot be truncated')
-- next statement
DO '
BEGIN
    PERFORM set_config(''lock_timeout'', saved, false) FROM current_setting(''fencing.lock_timeout'', true) AS saved
     WHERE saved <> '''';
END
'
