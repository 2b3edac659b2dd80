CREATE SCHEMA billing;
CREATE TABLE billing.wallet (id BIGINT PRIMARY KEY, balance BIGINT);
