-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT

-- With a name for the incoming row.
-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :n, :epoch) AS new
ON DUPLICATE KEY UPDATE
  quantity = IF(inventory.writer_epoch < new.writer_epoch, new.quantity, inventory.quantity),
  writer_epoch = IF(inventory.writer_epoch < new.writer_epoch, new.writer_epoch, inventory.writer_epoch);

-- As CASE, and GREATEST for the epoch.
-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :n, :epoch)
ON DUPLICATE KEY UPDATE
  quantity = CASE WHEN writer_epoch < VALUES(writer_epoch) THEN VALUES(quantity) ELSE quantity END,
  writer_epoch = GREATEST(writer_epoch, VALUES(writer_epoch));

-- The other way round.
-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :n, :epoch)
ON DUPLICATE KEY UPDATE
  quantity = IF(VALUES(writer_epoch) > writer_epoch, quantity + VALUES(quantity), quantity),
  writer_epoch = IF(VALUES(writer_epoch) > writer_epoch, VALUES(writer_epoch), writer_epoch);

-- The old value is kept in the wrong branch.
-- expect: MissingEpochPredicate
INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :n, :epoch)
ON DUPLICATE KEY UPDATE
  quantity = IF(writer_epoch < VALUES(writer_epoch), quantity, VALUES(quantity)),
  writer_epoch = IF(writer_epoch < VALUES(writer_epoch), VALUES(writer_epoch), writer_epoch);

-- An equal epoch passes, and the table is strict.
-- expect: MissingEpochPredicate
INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :n, :epoch)
ON DUPLICATE KEY UPDATE
  quantity = IF(writer_epoch <= VALUES(writer_epoch), VALUES(quantity), quantity),
  writer_epoch = IF(writer_epoch <= VALUES(writer_epoch), VALUES(writer_epoch), writer_epoch);

-- What is kept is another column's value.
-- expect: MissingEpochPredicate
INSERT INTO inventory (sku, quantity, reserved, writer_epoch) VALUES (:sku, :n, 0, :epoch)
ON DUPLICATE KEY UPDATE
  quantity = IF(writer_epoch < VALUES(writer_epoch), VALUES(quantity), reserved),
  writer_epoch = GREATEST(writer_epoch, VALUES(writer_epoch));

-- expect: MissingEpochPredicate
INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :n, :epoch)
ON DUPLICATE KEY UPDATE quantity = quantity + VALUES(quantity);

-- Another table.
INSERT INTO shelf (sku, quantity) VALUES (:sku, :n) ON DUPLICATE KEY UPDATE quantity = VALUES(quantity);

-- MySQL 8 lets the statement name the incoming row and its columns.
-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :n, :epoch) AS new (s, q, e)
ON DUPLICATE KEY UPDATE
  quantity = IF(writer_epoch < e, q, quantity),
  writer_epoch = GREATEST(writer_epoch, e);

-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :n, :epoch) AS new (s, q, e)
ON DUPLICATE KEY UPDATE
  quantity = CASE WHEN inventory.writer_epoch < new.e THEN new.q ELSE inventory.quantity END,
  writer_epoch = IF(inventory.writer_epoch < new.e, new.e, inventory.writer_epoch);

-- The names are in another order: what is called e is the quantity.
-- expect: EpochNotFromClaim
INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, 5, :epoch) AS new (s, e, q)
ON DUPLICATE KEY UPDATE
  quantity = IF(writer_epoch < e, q, quantity),
  writer_epoch = GREATEST(writer_epoch, e);

-- expect: MissingEpochPredicate
INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :n, :epoch) AS new (s, q, e)
ON DUPLICATE KEY UPDATE quantity = q, writer_epoch = e;
