-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

-- Each row gets an epoch that has nothing to do with its old one.
-- expect: EpochReset
ALTER TABLE inventory ALTER COLUMN writer_epoch TYPE bigint USING 0;

ALTER TABLE inventory ALTER COLUMN writer_epoch TYPE bigint USING writer_epoch::bigint;

-- expect: UnverifiableSql
ALTER TABLE inventory ALTER COLUMN quantity TYPE bigint USING 0;

-- expect: UnverifiableSql
ALTER TABLE inventory ALTER COLUMN quantity TYPE bigint USING quantity::bigint * 100;

-- expect: UnverifiableSql
ALTER TABLE inventory ALTER COLUMN writer_epoch TYPE bigint USING writer_epoch / 2;

-- expect: none
ALTER TABLE inventory ALTER COLUMN quantity TYPE numeric(12, 2) USING CAST(quantity AS numeric(12, 2));
ALTER TABLE inventory ALTER COLUMN quantity TYPE bigint USING (quantity::numeric(12, 0)::bigint);
ALTER TABLE inventory ALTER COLUMN counted TYPE timestamptz USING counted AT TIME ZONE 'UTC';
ALTER TABLE supplier ALTER COLUMN rating TYPE bigint USING rating * 100;
