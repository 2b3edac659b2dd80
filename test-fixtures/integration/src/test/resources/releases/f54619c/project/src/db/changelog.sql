--liquibase formatted sql

--changeset team:1
UPDATE inventory SET quantity = 4
--rollback DELETE FROM inventory
