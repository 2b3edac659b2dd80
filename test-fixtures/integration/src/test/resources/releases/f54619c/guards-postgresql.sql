-- Guards for the declared tables, for PostgreSQL, as mvn fencing:guards writes them.
-- What they refuse, and what they cannot: mvn fencing:explain -Dpage=guards
-- They may be written and run again.

CREATE OR REPLACE FUNCTION "fencing_guard_inventory"() RETURNS trigger LANGUAGE plpgsql AS $guard$
BEGIN
    RAISE EXCEPTION USING ERRCODE = '45FEN', MESSAGE = TG_ARGV[0];
END
$guard$;

DROP TRIGGER IF EXISTS zz_fencing_guard_update ON "inventory";
CREATE TRIGGER zz_fencing_guard_update BEFORE UPDATE ON "inventory" FOR EACH ROW
    WHEN (NEW."writer_epoch" IS NULL OR NEW."writer_epoch" < OLD."writer_epoch" OR NEW."writer_epoch" = OLD."writer_epoch")
    EXECUTE FUNCTION "fencing_guard_inventory"('Fenced out: an update of inventory must store a newer writer_epoch');

DROP TRIGGER IF EXISTS zz_fencing_guard_delete ON "inventory";
CREATE TRIGGER zz_fencing_guard_delete BEFORE DELETE ON "inventory" FOR EACH ROW
    WHEN (NULLIF(current_setting('fencing.epoch', true), '')::bigint IS NULL OR NULLIF(current_setting('fencing.epoch', true), '')::bigint <= OLD."writer_epoch")
    EXECUTE FUNCTION "fencing_guard_inventory"('Fenced out: a delete from inventory must present an epoch newer than the row');

DROP TRIGGER IF EXISTS zz_fencing_guard_truncate ON "inventory";
CREATE TRIGGER zz_fencing_guard_truncate BEFORE TRUNCATE ON "inventory" FOR EACH STATEMENT
    EXECUTE FUNCTION "fencing_guard_inventory"('Fenced out: inventory is fenced and cannot be truncated');

CREATE OR REPLACE FUNCTION "fencing_guard_jobs"() RETURNS trigger LANGUAGE plpgsql AS $guard$
BEGIN
    RAISE EXCEPTION USING ERRCODE = '45FEN', MESSAGE = TG_ARGV[0];
END
$guard$;

DROP TRIGGER IF EXISTS zz_fencing_guard_update ON "jobs";
CREATE TRIGGER zz_fencing_guard_update BEFORE UPDATE ON "jobs" FOR EACH ROW
    WHEN (NEW."lease_epoch" IS NULL OR NEW."lease_epoch" < OLD."lease_epoch")
    EXECUTE FUNCTION "fencing_guard_jobs"('Fenced out: lease_epoch of jobs counts claims and never goes back');
