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

CREATE TABLE delivery (job_id VARCHAR(200) PRIMARY KEY, epoch BIGINT NOT NULL DEFAULT 0);

CREATE TABLE report (
    id           BIGINT PRIMARY KEY,
    title        VARCHAR(100),
    content      TEXT,
    deleted      BOOLEAN NOT NULL DEFAULT false,
    writer_epoch BIGINT NOT NULL DEFAULT 0
);

CREATE TABLE shortage (sku VARCHAR(40) PRIMARY KEY);
