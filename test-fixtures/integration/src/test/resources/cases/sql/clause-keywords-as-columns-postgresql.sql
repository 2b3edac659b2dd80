-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT

-- A column or function that is named like a clause does not end the condition, so the OR after it counts.
-- expect: MissingEpochPredicate
UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch AND start < now() OR sku = :sku;

-- expect: MissingEpochPredicate
DELETE FROM inventory WHERE writer_epoch < :epoch AND log(quantity) > 1 OR sku = :sku;

-- expect: MissingEpochPredicate
DELETE FROM inventory i WHERE i.writer_epoch < :epoch AND i.limit = 0 OR sku = :sku;

-- expect: none
UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND start < now() AND writer_epoch < :epoch;

-- expect: none
UPDATE inventory i SET quantity = i.limit, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch;

-- Every branch of a set operation inserts rows, also after VALUES.
-- expect: EpochNotFromClaim
INSERT INTO inventory (sku, writer_epoch) VALUES (:sku, :epoch) UNION ALL SELECT sku, 7 FROM staging;

-- The FROM of IS DISTINCT FROM starts no clause.
-- expect in a script: UnfencedInsert
INSERT INTO inventory (sku, changed, writer_epoch) SELECT sku, old IS DISTINCT FROM new, :epoch FROM staging;
