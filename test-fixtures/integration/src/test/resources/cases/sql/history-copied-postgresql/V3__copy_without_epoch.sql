-- The epochs stay behind, and every stale worker is let in again.
-- expect: UnfencedWrite
CREATE TABLE inventory_newer AS SELECT sku, quantity, 0 AS writer_epoch FROM inventory;

DROP TABLE inventory;
ALTER TABLE inventory_newer RENAME TO inventory;
ALTER TABLE inventory ALTER COLUMN writer_epoch SET NOT NULL;
