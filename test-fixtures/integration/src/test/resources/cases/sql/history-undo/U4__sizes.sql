-- expect: MissingEpochPredicate
UPDATE inventory SET quantity = quantity / 12 WHERE size = 'dozen';

ALTER TABLE inventory DROP COLUMN size;
