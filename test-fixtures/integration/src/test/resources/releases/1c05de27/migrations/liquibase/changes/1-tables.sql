--liquibase formatted sql
--changeset shop:1
-- Unlike the migrations that follow it, this file is input to the release.
CREATE TABLE wallet (id BIGINT PRIMARY KEY, balance INT);
CREATE TABLE shelf (id BIGINT PRIMARY KEY, quantity INT);
INSERT INTO wallet VALUES (1, 0);
INSERT INTO shelf VALUES (1, 0);
