CREATE TABLE inventory (sku VARCHAR(40) PRIMARY KEY, name VARCHAR(100), quantity INT NOT NULL);
CREATE TABLE movement (id BIGINT PRIMARY KEY, sku VARCHAR(40) NOT NULL, amount INT NOT NULL);
CREATE INDEX movement_sku ON movement (sku);
INSERT INTO inventory VALUES ('tea', 'Tea', 0);
