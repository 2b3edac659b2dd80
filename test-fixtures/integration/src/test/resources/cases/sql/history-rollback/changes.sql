--liquibase formatted sql
-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

--changeset ann:1
CREATE TABLE inventory (sku text PRIMARY KEY, quantity int NOT NULL, location text);
CREATE TABLE jobs (id bigint PRIMARY KEY, status text NOT NULL);
--rollback DROP TABLE inventory;
--rollback DROP TABLE jobs;

--changeset ann:2
UPDATE inventory SET location = 'main' WHERE location IS NULL;
--rollback UPDATE inventory SET location = NULL WHERE location = 'main';

--changeset ann:2b
UPDATE inventory SET quantity = 0 WHERE quantity < 0;
--rollbackSqlFile path:undo/second.sql relativeToChangelogFile:true

--changeset ann:3
ALTER TABLE inventory ADD COLUMN writer_epoch bigint NOT NULL DEFAULT 0;
--rollback ALTER TABLE inventory DROP COLUMN writer_epoch;

--changeset bob:4
INSERT INTO jobs (id, status) VALUES (1, 'new');
/* liquibase rollback
DELETE FROM jobs WHERE id = 1;
*/

--changeset bob:5
ALTER TABLE jobs ADD COLUMN lease_epoch bigint NOT NULL DEFAULT 0;
--rollback ALTER TABLE jobs DROP COLUMN lease_epoch;

--changeset bob:6
INSERT INTO inventory (sku, quantity) VALUES ('A-1', 0);
INSERT INTO jobs (id, status) VALUES (2, 'new');

-- expect: MissingEpochPredicate
--rollback DELETE FROM inventory WHERE sku = 'A-1';

-- expect: UnfencedAcknowledgement
--rollback DELETE FROM jobs WHERE id = 2;

--changeset bob:7
INSERT INTO inventory (sku, quantity) VALUES ('A-2', 0);
--rollbackSqlFile path:undo/seventh.sql relativeToChangelogFile:true
