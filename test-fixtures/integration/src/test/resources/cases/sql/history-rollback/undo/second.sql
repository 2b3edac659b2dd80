UPDATE inventory SET quantity = -1 WHERE quantity = 0;
