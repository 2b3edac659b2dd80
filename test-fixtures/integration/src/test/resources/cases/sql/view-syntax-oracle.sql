-- dialect: oracle
-- tables: inventory:writer_epoch:STRICT

CREATE VIEW derived AS SELECT * FROM (SELECT sku, CAST(n AS NUMBER(9)) n FROM inventory);

-- expect: MissingEpochPredicate
DELETE FROM derived WHERE sku = :sku;
