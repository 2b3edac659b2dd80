-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

-- Many rows in one statement: each array holds one parameter for each of them.
UPDATE jobs j SET status = 'done', finished_at = now()
  FROM unnest(:ids::bigint[], :epochs::bigint[]) AS d (id, epoch)
 WHERE j.id = d.id AND j.lease_epoch = d.epoch;

UPDATE jobs j SET status = 'done'
  FROM (SELECT unnest($1::bigint[]) AS id, unnest($2::bigint[]) AS epoch) d
 WHERE j.id = d.id AND j.lease_epoch = d.epoch;

-- expect: UnfencedAcknowledgement
UPDATE jobs j SET status = 'done' FROM unnest(:ids::bigint[]) AS d (id) WHERE j.id = d.id;

UPDATE inventory i SET quantity = d.n, writer_epoch = d.epoch
  FROM unnest(:skus::text[], :counts::int[], :epochs::bigint[]) WITH ORDINALITY AS d (sku, n, epoch, place)
 WHERE i.sku = d.sku AND i.writer_epoch < d.epoch;

-- expect: EpochNotAdvanced
UPDATE inventory i SET quantity = d.n, writer_epoch = d.n
  FROM unnest(:skus::text[], :counts::int[], :epochs::bigint[]) AS d (sku, n, epoch)
 WHERE i.sku = d.sku AND i.writer_epoch < d.epoch;

-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch)
SELECT * FROM unnest($1::text[], $2::int[], $3::bigint[])
ON CONFLICT (sku) DO UPDATE SET quantity = excluded.quantity, writer_epoch = excluded.writer_epoch
 WHERE inventory.writer_epoch < excluded.writer_epoch;

-- expect: MissingEpochPredicate
INSERT INTO inventory (sku, quantity, writer_epoch)
SELECT * FROM unnest($1::text[], $2::int[], $3::bigint[])
ON CONFLICT (sku) DO UPDATE SET quantity = excluded.quantity, writer_epoch = excluded.writer_epoch;

-- Numbers that nobody claimed.
-- expect: EpochNotFromClaim
INSERT INTO inventory (sku, quantity, writer_epoch) SELECT * FROM unnest($1::text[], $2::int[], ARRAY[1, 2, 3]);

UPDATE jobs j SET status = 'done'
  FROM unnest(ARRAY[$1, $2]::bigint[], ARRAY[$3, $4]::bigint[]) AS d (id, epoch)
 WHERE j.id = d.id AND j.lease_epoch = d.epoch;

-- expect: UnfencedAcknowledgement
UPDATE jobs j SET status = 'done'
  FROM unnest(ARRAY[$1, $2]::bigint[], ARRAY[$3, 4]::bigint[]) AS d (id, epoch)
 WHERE j.id = d.id AND j.lease_epoch = d.epoch;
