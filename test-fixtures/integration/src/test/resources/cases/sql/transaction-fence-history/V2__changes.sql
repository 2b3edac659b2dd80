-- expect: UnfencedWrite
UPDATE totals SET total = 0;

-- expect: IndirectWrite
ALTER TABLE ledger ADD FOREIGN KEY (owner) REFERENCES owners (id) ON DELETE CASCADE;

ALTER TABLE ledger DROP COLUMN writer_epoch;
