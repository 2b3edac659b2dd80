UPDATE inventory SET quantity = quantity&3 WHERE `sku` = 1;
