UPDATE inventory SET quantity = 12 WHERE sku = 'A-100';
UPDATE inventory SET quantity = 40 WHERE sku = 'B-200';
DELETE FROM inventory WHERE sku = 'C-300';
