CREATE FOREIGN TABLE remote_stock (sku text, quantity int, writer_epoch bigint)
  SERVER warehouse OPTIONS (schema_name 'public', table_name 'inventory');
CREATE FOREIGN TABLE remote_price (sku text, amount int) SERVER warehouse OPTIONS (table_name 'price');

-- expect: MissingEpochPredicate
UPDATE remote_stock SET quantity = 0;

UPDATE remote_price SET amount = 0;

DROP FOREIGN TABLE remote_stock;
CREATE TABLE remote_stock (sku text, quantity int);
DELETE FROM remote_stock;
