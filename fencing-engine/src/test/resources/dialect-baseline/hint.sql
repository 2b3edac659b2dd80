-- See `note`.
UPDATE inventory SET label = tags #>> '{a}' WHERE sku = 'a';
