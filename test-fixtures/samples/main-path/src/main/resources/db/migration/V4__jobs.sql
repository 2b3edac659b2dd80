CREATE TABLE jobs (
    id               BIGINT PRIMARY KEY,
    status           VARCHAR(16) NOT NULL,
    run_at           TIMESTAMPTZ NOT NULL,
    lease_epoch      BIGINT DEFAULT 0 NOT NULL,
    lease_expires_at TIMESTAMPTZ NULL,
    worker           VARCHAR(100),
    attempts         INT DEFAULT 0 NOT NULL
);
CREATE INDEX jobs_due    ON jobs (run_at)           WHERE status = 'pending';
CREATE INDEX jobs_lapsed ON jobs (lease_expires_at) WHERE status = 'claimed';
