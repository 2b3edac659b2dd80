-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT

-- A join in parentheses is no subquery, even if it begins with one.
-- expect: MissingEpochPredicate
UPDATE ((SELECT :sku AS sku) wanted JOIN inventory i ON i.sku = wanted.sku) SET i.quantity = 0;

-- expect: none
UPDATE ((SELECT :sku AS sku) wanted JOIN inventory i ON i.sku = wanted.sku AND i.writer_epoch < :epoch)
   SET i.quantity = 0, i.writer_epoch = :epoch;

-- USING compares the epoch as ON does, and equality does not fence a strict table.
-- expect: MissingEpochPredicate
UPDATE inventory JOIN (SELECT :epoch AS writer_epoch) claim USING (writer_epoch) SET quantity = 0;
