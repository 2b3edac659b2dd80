-- dialect: auto
-- tables: inventory:writer_epoch:STRICT

-- A placeholder that ends a name leaves open which one it is.
-- expect: UnverifiableWrite
UPDATE inventory${suffix} SET quantity = 0;

-- expect: UnverifiableWrite
UPDATE inv${suffix} SET quantity = 0;

-- expect: UnverifiableWrite
INSERT INTO inv${suffix} VALUES (1);

-- expect: UnverifiableWrite
TRUNCATE TABLE inv${suffix};

UPDATE audit_${suffix} SET quantity = 0;

SELECT price$ FROM inventory WHERE price$ > ${least};

-- What is done, the placeholder says.
-- expect: UnverifiableSql
${statement};

-- expect: UnverifiableSql
${verb} inventory SET quantity = 0;

${prefix} SELECT quantity FROM inventory;

-- expect: MissingEpochPredicate
${hint} UPDATE inventory SET quantity = 0;

-- Whatever marks the place, a table is put there.
-- expect: UnverifiableWrite
DELETE FROM {{table}} WHERE quantity = 0;

-- expect: UnverifiableWrite
UPDATE {{ stock_table }} SET quantity = 0;

-- expect: UnverifiableWrite
INSERT INTO @stock.table@ (sku) VALUES ('a');

-- expect: UnverifiableWrite
DELETE FROM @table@ WHERE quantity = 0;

-- expect: UnverifiableWrite
DELETE FROM #table# WHERE quantity = 0;

-- expect: UnverifiableWrite
DELETE FROM {stock-table} WHERE quantity = 0;

-- expect: MissingEpochPredicate
DELETE FROM {{schema}}.inventory WHERE quantity = 0;

DELETE FROM {{schema}}.warehouse WHERE id = {{id}};

DELETE FROM @prefix@warehouse WHERE id = @id@;

UPDATE warehouse SET name = #name#, stock = {{stock}} WHERE id = #id#;

UPDATE inventory SET quantity = #quantity#, writer_epoch = #epoch# WHERE sku = #sku# AND writer_epoch < #epoch#;

-- What stands between two placeholders is part of the name.
-- expect: UnverifiableWrite
DELETE FROM {q}inventory{q} WHERE quantity = 0;

-- expect: UnverifiableWrite
DELETE FROM ${tenant}inv${kind}tory WHERE quantity = 0;

DELETE FROM {q}warehouse{q} WHERE id = 3;

DELETE FROM ${tenant}_price_${year} WHERE id = 3;
