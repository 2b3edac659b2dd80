CREATE SCHEMA billing;
SET search_path TO billing;
CREATE TABLE wallet (id BIGINT PRIMARY KEY, balance BIGINT);
