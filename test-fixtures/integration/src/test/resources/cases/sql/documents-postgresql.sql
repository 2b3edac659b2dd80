-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

UPDATE inventory i SET quantity = d.quantity, writer_epoch = d.epoch
  FROM jsonb_to_recordset(:rows::jsonb) AS d (sku text, quantity int, epoch bigint)
 WHERE i.sku = d.sku AND i.writer_epoch < d.epoch;

UPDATE jobs j SET status = 'done'
  FROM json_to_recordset($1) AS d (id bigint, epoch bigint)
 WHERE j.id = d.id AND j.lease_epoch = d.epoch;

UPDATE jobs j SET status = 'done'
  FROM jsonb_array_elements(:rows::jsonb) AS d
 WHERE j.id = (d ->> 'id')::bigint AND j.lease_epoch = (d ->> 'epoch')::bigint;

UPDATE jobs j SET status = 'done'
  FROM jsonb_array_elements(:rows::jsonb) AS d (doc)
 WHERE j.id = (d.doc ->> 'id')::bigint AND j.lease_epoch = (d.doc ->> 'epoch')::bigint;

UPDATE jobs j SET status = 'done'
  FROM jsonb_each_text(:rows::jsonb) AS d (id, epoch)
 WHERE j.id = d.id::bigint AND j.lease_epoch = d.epoch::bigint;

UPDATE jobs j SET status = 'done'
  FROM jsonb_each_text(:rows::jsonb) AS d
 WHERE j.id = d.key::bigint AND j.lease_epoch = d.value::bigint;

-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch)
SELECT sku, quantity, epoch FROM jsonb_to_recordset(:rows::jsonb) AS d (sku text, quantity int, epoch bigint)
ON CONFLICT (sku) DO UPDATE SET quantity = excluded.quantity, writer_epoch = excluded.writer_epoch
 WHERE inventory.writer_epoch < excluded.writer_epoch;

-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch)
SELECT (r ->> 'sku'), (r ->> 'quantity')::int, (r ->> 'epoch')::bigint FROM jsonb_array_elements(:rows::jsonb) r
ON CONFLICT (sku) DO UPDATE SET quantity = excluded.quantity, writer_epoch = excluded.writer_epoch
 WHERE inventory.writer_epoch < excluded.writer_epoch;

UPDATE jobs j SET status = 'done'
  FROM JSON_TABLE(:rows::jsonb, '$[*]' COLUMNS (id bigint PATH '$.id', epoch bigint PATH '$.epoch')) AS d
 WHERE j.id = d.id AND j.lease_epoch = d.epoch;

WITH d AS (SELECT * FROM jsonb_to_recordset(:rows::jsonb) AS r (id bigint, epoch bigint))
UPDATE jobs j SET status = 'done' FROM d WHERE j.id = d.id AND j.lease_epoch = d.epoch;

UPDATE jobs j SET status = 'done'
  FROM jsonb_populate_recordset(NULL::claimed, :rows::jsonb) AS d
 WHERE j.id = d.id AND j.lease_epoch = d.epoch;

UPDATE jobs j SET status = 'done'
  FROM unnest(:claims::claim[]) AS d
 WHERE j.id = d.id AND j.lease_epoch = d.epoch;

-- expect: UnfencedAcknowledgement
UPDATE jobs j SET status = 'done'
  FROM jsonb_to_recordset(:rows::jsonb) AS d (id bigint, epoch bigint)
 WHERE j.id = d.id;

-- expect: UnfencedAcknowledgement
UPDATE jobs j SET status = 'done'
  FROM jobs d, jsonb_to_recordset(:rows::jsonb) AS r (id bigint)
 WHERE j.id = d.id AND r.id = d.id AND j.lease_epoch = d.lease_epoch;

-- expect: EpochNotFromClaim
UPDATE inventory i SET quantity = d.quantity, writer_epoch = d.epoch
  FROM jsonb_to_recordset('[{"sku": "a", "quantity": 1, "epoch": 9}]') AS d (sku text, quantity int, epoch bigint)
 WHERE i.sku = d.sku AND i.writer_epoch < d.epoch;

-- expect: EpochNotFromClaim
UPDATE inventory i SET quantity = d.quantity, writer_epoch = d.epoch
  FROM log l, jsonb_to_recordset(l.rows) AS d (sku text, quantity int, epoch bigint)
 WHERE i.sku = d.sku AND i.writer_epoch < d.epoch;

-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch)
SELECT * FROM jsonb_to_recordset(:rows::jsonb) AS d (sku text, quantity int, epoch bigint);

-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch)
SELECT d.* FROM jsonb_to_recordset(:rows::jsonb) AS d (sku text, quantity int, epoch bigint);

-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch)
SELECT * FROM (VALUES (:a, :b, :epoch), (:c, :d, :epoch2)) AS d (sku, quantity, epoch);

INSERT INTO inventory (sku, quantity, writer_epoch)
SELECT sku, quantity, writer_epoch FROM jsonb_to_recordset(:rows::jsonb) AS d (sku text, quantity int, writer_epoch bigint);

-- expect: EpochNotFromClaim
INSERT INTO inventory (sku, quantity, writer_epoch)
SELECT * FROM (VALUES (:a, :b, :epoch), (:c, :d, 4)) AS d (sku, quantity, epoch);

-- expect: EpochNotAdvanced
INSERT INTO inventory (sku, quantity)
SELECT * FROM jsonb_to_recordset(:rows::jsonb) AS d (sku text, quantity int);

-- expect in a script: UnfencedInsert
MERGE INTO inventory AS t
USING (SELECT * FROM json_to_recordset(:rows) AS r (sku text, quantity int, epoch bigint)) AS s ON t.sku = s.sku
WHEN MATCHED AND t.writer_epoch < s.epoch THEN UPDATE SET quantity = s.quantity, writer_epoch = s.epoch
WHEN NOT MATCHED THEN INSERT (sku, quantity, writer_epoch) VALUES (s.sku, s.quantity, s.epoch);

DELETE FROM jobs USING unnest(:ids::bigint[], :epochs::bigint[]) AS d (id, epoch)
 WHERE jobs.id = d.id AND jobs.lease_epoch = d.epoch;

UPDATE jobs SET status = 'done'
 WHERE (id, lease_epoch) IN (SELECT * FROM unnest(:ids::bigint[], :epochs::bigint[]));

-- The newest epoch of each job, whoever writes.
-- expect: UnfencedAcknowledgement
UPDATE jobs j SET status = 'done'
  FROM (SELECT id, lease_epoch AS epoch FROM jobs) AS d
 WHERE j.id = d.id AND j.lease_epoch = d.epoch;

-- expect: UnfencedAcknowledgement
UPDATE jobs j SET status = 'done'
  FROM unnest(ARRAY(SELECT lease_epoch FROM jobs)) AS d (epoch)
 WHERE j.lease_epoch = d.epoch;

-- expect: UnfencedAcknowledgement
UPDATE jobs j SET status = 'done'
 WHERE j.lease_epoch = (j.payload ->> 'epoch')::bigint;
