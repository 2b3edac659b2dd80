CREATE TABLE ${flyway:defaultSchema}.wallet (id BIGINT PRIMARY KEY, balance BIGINT);
