--liquibase formatted sql
--changeset shop:table
CREATE TABLE rate (cents INT, writer_epoch BIGINT DEFAULT 0 NOT NULL);
--changeset shop:free
UPDATE rate SET cents = 5;
