-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: jobs:lease_epoch:status

CREATE TABLE inventory (sku text PRIMARY KEY, writer_epoch bigint NOT NULL DEFAULT 0);
CREATE TABLE jobs (id bigint PRIMARY KEY, status text NOT NULL, lease_epoch bigint NOT NULL DEFAULT 0);
