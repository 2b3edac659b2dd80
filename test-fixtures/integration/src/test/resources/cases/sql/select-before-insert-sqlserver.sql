-- dialect: sqlserver
-- tables: inventory:-:TRANSACTION

-- The INTO belongs to the INSERT, which needs no semicolon before it.
-- expect: UnfencedWrite
SELECT 1 INSERT INTO inventory (sku) VALUES ('a');

-- expect: none
SELECT 1 INSERT INTO audit (sku) VALUES ('a');
