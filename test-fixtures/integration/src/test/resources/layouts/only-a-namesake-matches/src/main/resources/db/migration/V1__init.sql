CREATE SCHEMA archive;
CREATE TABLE archive.wallet (id BIGINT PRIMARY KEY, balance BIGINT);
