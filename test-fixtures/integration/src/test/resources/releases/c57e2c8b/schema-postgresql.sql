-- The tables of the Fencing runtime for PostgreSQL 12 and later. Copy those you use into a migration.

-- Arbiter
CREATE TABLE jobs (
    id               BIGINT PRIMARY KEY,
    status           VARCHAR(16) NOT NULL,
    run_at           TIMESTAMPTZ NOT NULL,
    lease_epoch      BIGINT DEFAULT 0 NOT NULL,
    lease_expires_at TIMESTAMPTZ NULL,
    worker           VARCHAR(100)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 20000);
CREATE INDEX jobs_due    ON jobs (run_at)           WHERE status = 'pending';
CREATE INDEX jobs_lapsed ON jobs (lease_expires_at) WHERE status = 'claimed';

-- NamedLeases. A row holds its epoch, so delete rows only with NamedLeases.purge.
CREATE TABLE fencing_lease (
    id               VARCHAR(200) PRIMARY KEY,
    status           VARCHAR(16) NOT NULL,
    run_at           TIMESTAMPTZ NOT NULL,
    lease_epoch      BIGINT DEFAULT 0 NOT NULL,
    lease_expires_at TIMESTAMPTZ NULL,
    worker           VARCHAR(100)
);
CREATE INDEX fencing_lease_held ON fencing_lease (lease_expires_at) WHERE status = 'claimed';

-- MessageClaims
CREATE TABLE message_claims (
    id               VARCHAR(200) PRIMARY KEY,
    status           VARCHAR(16) NOT NULL,
    run_at           TIMESTAMPTZ NOT NULL,
    lease_epoch      BIGINT DEFAULT 0 NOT NULL,
    lease_expires_at TIMESTAMPTZ NULL,
    worker           VARCHAR(100)
);

-- EffectLog. job_id has the type of jobs.id.
CREATE TABLE fencing_effect (
    job_id BIGINT NOT NULL,
    step   VARCHAR(100) NOT NULL,
    epoch  BIGINT NOT NULL,
    PRIMARY KEY (job_id, step)
);

-- JobTable.Builder.sharedCounter
CREATE SEQUENCE job_epoch CACHE 1 NO CYCLE;
