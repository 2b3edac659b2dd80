-- dialect: sqlite
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status
-- writes: 4

UPDATE jobs SET status = 'done'
  FROM json_each(:rows) AS d
 WHERE jobs.id = d.value ->> 'id' AND jobs.lease_epoch = d.value ->> 'epoch';

UPDATE jobs SET status = 'done'
  FROM json_each(?) AS d
 WHERE jobs.id = json_extract(d.value, '$.id') AND jobs.lease_epoch = json_extract(d.value, '$.epoch');

UPDATE jobs SET status = 'done'
  FROM (SELECT json_extract(value, '$[0]') AS id, json_extract(value, '$[1]') AS epoch FROM json_each(?)) AS d
 WHERE jobs.id = d.id AND jobs.lease_epoch = d.epoch;

-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch)
SELECT json_extract(value, '$.sku'), json_extract(value, '$.quantity'), json_extract(value, '$.epoch') FROM json_each(?);
