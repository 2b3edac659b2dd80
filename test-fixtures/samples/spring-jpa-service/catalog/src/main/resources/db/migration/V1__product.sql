CREATE TABLE product (
    sku     VARCHAR(40) PRIMARY KEY,
    name    VARCHAR(200),
    price   INT NOT NULL,
    version BIGINT NOT NULL
);
