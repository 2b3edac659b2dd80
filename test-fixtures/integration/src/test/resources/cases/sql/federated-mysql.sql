-- dialect: mysql
-- tables: inventory:writer_epoch:STRICT

CREATE TABLE remote_stock (sku varchar(40), quantity int) ENGINE = FEDERATED CONNECTION = 'mysql://shop@db1:3306/shop/inventory';
CREATE TABLE remote_price (sku varchar(40), amount int) ENGINE = FEDERATED CONNECTION = 'warehouse/price';

-- expect: MissingEpochPredicate
UPDATE remote_stock SET quantity = 0;

UPDATE remote_price SET amount = 0;
