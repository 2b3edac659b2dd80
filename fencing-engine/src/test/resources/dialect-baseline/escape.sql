UPDATE inventory SET label = 'men\'s';
DELETE FROM inventory WHERE quantity = 0;
