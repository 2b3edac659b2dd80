-- dialect: postgresql
-- tables: inventory:writer_epoch:STRICT
-- claimTables: shards:lease_epoch:status:claimed:lease_expires_at:id,orders:lease_epoch:status:claimed:lease_expires_at:id,mails:lease_epoch:status:claimed:lease_expires_at:id,tasks:lease_epoch:status:claimed:lease_expires_at:id,events:lease_epoch:status:claimed:lease_expires_at:id,parts:lease_epoch:status:claimed:lease_expires_at:id,jobs:lease_epoch:status:claimed:lease_expires_at:id,runs:ticket=ticket

-- expect: RepeatedKey
CREATE TABLE shards (tenant INT, id BIGINT, lease_epoch BIGINT NOT NULL DEFAULT 0, PRIMARY KEY (tenant, id));

-- expect: RepeatedKey
CREATE TABLE orders (number BIGSERIAL PRIMARY KEY, id BIGINT, status TEXT, lease_epoch BIGINT NOT NULL DEFAULT 0, UNIQUE (id, status));

CREATE TABLE mails (number BIGSERIAL PRIMARY KEY, id VARCHAR(40) NOT NULL UNIQUE, lease_epoch BIGINT NOT NULL DEFAULT 0);

CREATE TABLE tasks (number BIGSERIAL PRIMARY KEY, id BIGINT, lease_epoch BIGINT NOT NULL DEFAULT 0);

CREATE TABLE events (id BIGSERIAL, day DATE, lease_epoch BIGINT NOT NULL DEFAULT 0, PRIMARY KEY (id, day));

CREATE TABLE parts (id BIGINT PRIMARY KEY, lease_epoch BIGINT);

-- expect: EpochColumnNullable
CREATE TABLE jobs (id BIGINT PRIMARY KEY, lease_epoch BIGINT);

CREATE TABLE runs (id BIGINT PRIMARY KEY, ticket UUID);
