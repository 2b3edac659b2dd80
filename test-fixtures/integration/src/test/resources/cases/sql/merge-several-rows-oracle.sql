-- dialect: oracle
-- tables: inventory:writer_epoch:STRICT

-- expect in a script: UnfencedInsert
MERGE INTO inventory t USING (
  SELECT ? AS sku, ? AS quantity, ? AS epoch FROM dual
  UNION ALL
  SELECT ? AS sku, ? AS quantity, ? AS epoch FROM dual
) s ON (t.sku = s.sku)
WHEN MATCHED THEN UPDATE SET t.quantity = s.quantity, t.writer_epoch = s.epoch WHERE t.writer_epoch < s.epoch
WHEN NOT MATCHED THEN INSERT (sku, quantity, writer_epoch) VALUES (s.sku, s.quantity, s.epoch);

MERGE INTO inventory t USING (
  SELECT :a AS sku, :epoch AS epoch FROM dual UNION ALL SELECT :b, :epoch FROM dual
) s ON (t.sku = s.sku)
WHEN MATCHED THEN UPDATE SET t.quantity = 0, t.writer_epoch = s.epoch WHERE t.writer_epoch < s.epoch;

-- The second row brings an epoch that somebody has made up.
-- expect: EpochNotFromClaim
MERGE INTO inventory t USING (
  SELECT :a AS sku, :epoch AS epoch FROM dual UNION ALL SELECT :b, 9 FROM dual
) s ON (t.sku = s.sku)
WHEN MATCHED THEN UPDATE SET t.quantity = 0, t.writer_epoch = s.epoch WHERE t.writer_epoch < s.epoch;

-- expect: EpochNotFromClaim
MERGE INTO inventory t USING (
  SELECT :a AS sku, :epoch AS epoch FROM dual UNION ALL (SELECT :b, :epoch FROM dual UNION ALL SELECT :c, 9 FROM dual)
) s ON (t.sku = s.sku)
WHEN MATCHED THEN UPDATE SET t.quantity = 0, t.writer_epoch = s.epoch WHERE t.writer_epoch < s.epoch;

-- expect: EpochNotFromClaim
MERGE INTO inventory t USING (
  SELECT :a AS sku, :epoch AS epoch FROM dual UNION ALL SELECT sku, epoch FROM stage
) s ON (t.sku = s.sku)
WHEN MATCHED THEN UPDATE SET t.quantity = 0, t.writer_epoch = s.epoch WHERE t.writer_epoch < s.epoch;
