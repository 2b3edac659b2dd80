UPDATE inventory SET quantity = 1 # it's one
 WHERE sku = 'a';
DELETE FROM inventory WHERE quantity = 0;
