-- expect: EpochColumnChanged
ALTER TABLE inventory ALTER COLUMN writer_epoch DROP NOT NULL;

-- What is done to other columns has no part in it.
ALTER TABLE inventory ADD COLUMN note text, DROP COLUMN IF EXISTS remark;

ALTER TABLE ledger_entry ADD COLUMN note text;
