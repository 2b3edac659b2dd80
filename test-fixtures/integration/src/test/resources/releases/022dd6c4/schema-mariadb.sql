-- The tables of the Fencing runtime for MariaDB 10.6 and later. Copy those you use into a migration.

-- Arbiter
CREATE TABLE jobs (
    id               BIGINT PRIMARY KEY,
    status           VARCHAR(16) NOT NULL,
    run_at           TIMESTAMP(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6),
    lease_epoch      BIGINT DEFAULT 0 NOT NULL,
    lease_expires_at TIMESTAMP(6) NULL,
    worker           VARCHAR(100)
);
CREATE INDEX jobs_due    ON jobs (status, run_at);
CREATE INDEX jobs_lapsed ON jobs (status, lease_expires_at);

-- NamedLeases. A row holds its epoch, so delete rows only with NamedLeases.purge.
CREATE TABLE fencing_lease (
    id               VARCHAR(200) COLLATE utf8mb4_nopad_bin PRIMARY KEY,
    status           VARCHAR(16) NOT NULL,
    run_at           TIMESTAMP(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6),
    lease_epoch      BIGINT DEFAULT 0 NOT NULL,
    lease_expires_at TIMESTAMP(6) NULL,
    worker           VARCHAR(100)
);
CREATE INDEX fencing_lease_held ON fencing_lease (status, lease_expires_at);

-- MessageClaims
CREATE TABLE message_claims (
    id               VARCHAR(200) COLLATE utf8mb4_nopad_bin PRIMARY KEY,
    status           VARCHAR(16) NOT NULL,
    run_at           TIMESTAMP(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6),
    lease_epoch      BIGINT DEFAULT 0 NOT NULL,
    lease_expires_at TIMESTAMP(6) NULL,
    worker           VARCHAR(100)
);

-- EffectLog. job_id has the type of jobs.id.
CREATE TABLE fencing_effect (
    job_id BIGINT NOT NULL,
    step   VARCHAR(100) COLLATE utf8mb4_nopad_bin NOT NULL,
    epoch  BIGINT NOT NULL,
    PRIMARY KEY (job_id, step)
);

-- JobTable.Builder.sharedCounter
CREATE TABLE job_epoch (id INT DEFAULT 1 PRIMARY KEY, epoch BIGINT NOT NULL);
INSERT INTO job_epoch (epoch) VALUES (0);
