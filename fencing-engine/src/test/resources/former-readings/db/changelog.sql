--liquibase formatted sql
--changeset shop:1 endDelimiter://
DELETE FROM inventory WHERE name = "5\" nail"
//
SELECT 1
//
