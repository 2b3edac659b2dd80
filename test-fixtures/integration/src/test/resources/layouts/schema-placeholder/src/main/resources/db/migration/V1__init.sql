CREATE SCHEMA ${app};
CREATE TABLE ${app}.wallet (id BIGINT PRIMARY KEY, balance BIGINT);
