-- dialect: sqlserver
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

UPDATE j SET status = 'done'
  FROM jobs j JOIN OPENJSON(@rows) WITH (id bigint '$.id', epoch bigint '$.epoch') d
    ON j.id = d.id AND j.lease_epoch = d.epoch;

UPDATE i SET quantity = d.quantity, writer_epoch = d.epoch
  FROM inventory i INNER JOIN OPENJSON(@rows) WITH (sku nvarchar(40), quantity int, epoch bigint) AS d ON d.sku = i.sku
 WHERE i.writer_epoch < d.epoch;
GO

CREATE PROCEDURE finish @rows nvarchar(max) AS
UPDATE j SET status = 'done'
  FROM jobs j JOIN OPENJSON(@rows, '$.claims') WITH (id bigint, epoch bigint) AS d
    ON j.id = d.id AND j.lease_epoch = d.epoch;
GO

CREATE PROCEDURE finish_rows @claims dbo.ClaimList READONLY AS
UPDATE j SET status = 'done'
  FROM jobs j JOIN @claims d ON j.id = d.id AND j.lease_epoch = d.epoch;
GO

-- expect in a script: UnfencedInsert
MERGE inventory AS t
USING (SELECT sku, quantity, epoch FROM OPENJSON(@rows) WITH (sku nvarchar(40), quantity int, epoch bigint)) AS s
   ON t.sku = s.sku
WHEN MATCHED AND t.writer_epoch < s.epoch THEN UPDATE SET quantity = s.quantity, writer_epoch = s.epoch
WHEN NOT MATCHED THEN INSERT (sku, quantity, writer_epoch) VALUES (s.sku, s.quantity, s.epoch);
GO

-- expect: UnfencedAcknowledgement
UPDATE j SET status = 'done' FROM jobs j JOIN OPENJSON(@rows) WITH (id bigint) d ON j.id = d.id;
GO

CREATE PROCEDURE finish_listed @ids nvarchar(max), @epoch bigint AS
UPDATE jobs SET status = 'done' WHERE id IN (SELECT value FROM STRING_SPLIT(@ids, ',')) AND lease_epoch = @epoch;
GO

CREATE PROCEDURE finish_one @claim nvarchar(max) AS
UPDATE jobs SET status = 'done' WHERE id = JSON_VALUE(@claim, '$.id') AND lease_epoch = JSON_VALUE(@claim, '$.epoch');
GO

CREATE PROCEDURE finish_own AS
DECLARE @held TABLE (id bigint, epoch bigint);
INSERT @held SELECT id, lease_epoch FROM jobs WHERE status = 'claimed';
-- expect: UnfencedAcknowledgement
UPDATE j SET status = 'done' FROM jobs j JOIN @held d ON j.id = d.id AND j.lease_epoch = d.epoch;
GO

