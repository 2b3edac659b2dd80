-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

UPDATE jobs j JOIN JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$.id', epoch BIGINT PATH '$.epoch')) d
    ON j.id = d.id AND j.lease_epoch = d.epoch
   SET j.status = 'done';

UPDATE inventory i
  JOIN JSON_TABLE(:rows, '$[*]' COLUMNS (sku VARCHAR(40) PATH '$.sku', n INT PATH '$.n', epoch BIGINT PATH '$.epoch')) AS d ON i.sku = d.sku
   SET i.quantity = d.n, i.writer_epoch = d.epoch
 WHERE i.writer_epoch < d.epoch;

DELETE j FROM jobs j JOIN JSON_TABLE(?, '$[*]' COLUMNS (NESTED PATH '$.claims[*]' COLUMNS (id BIGINT PATH '$.id', epoch BIGINT PATH '$.epoch'))) d
    ON j.id = d.id AND j.lease_epoch = d.epoch;

-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch)
SELECT d.sku, d.n, d.epoch
  FROM JSON_TABLE(?, '$[*]' COLUMNS (sku VARCHAR(40) PATH '$.sku', n INT PATH '$.n', epoch BIGINT PATH '$.epoch')) d;

-- expect: UnfencedAcknowledgement
UPDATE jobs j JOIN JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$.id', n FOR ORDINALITY)) d
    ON j.id = d.id AND j.lease_epoch = d.n
   SET j.status = 'done';

UPDATE jobs SET status = 'done' WHERE id = :claim->'$.id' AND lease_epoch = JSON_EXTRACT(:claim, '$.epoch');

UPDATE jobs SET status = 'done'
 WHERE id = JSON_VALUE(:claim, '$.id' RETURNING UNSIGNED) AND lease_epoch = CAST(JSON_UNQUOTE(JSON_EXTRACT(:claim, '$.epoch')) AS UNSIGNED);

-- The document of the row itself says nothing of the claim.
-- expect: UnfencedAcknowledgement
UPDATE jobs SET status = 'done' WHERE id = :id AND lease_epoch = payload->>'$.epoch';
