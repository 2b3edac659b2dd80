CREATE TABLE stock (id BIGINT PRIMARY KEY, quantity INT NOT NULL, writer_epoch BIGINT DEFAULT 0 NOT NULL);
INSERT INTO stock (id, quantity) VALUES (1, 0);
