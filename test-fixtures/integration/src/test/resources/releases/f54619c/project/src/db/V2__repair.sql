UPDATE inventory SET quantity = 0;
UPDATE inventory SET quantity = 0;
DELETE FROM inventory

 WHERE quantity < 0;
UPDATE jobs SET status = 'done' WHERE id = 1;
