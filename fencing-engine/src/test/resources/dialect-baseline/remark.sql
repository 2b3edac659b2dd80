UPDATE inventory SET quantity = 1 WHERE sku = 'a' # one row
;
