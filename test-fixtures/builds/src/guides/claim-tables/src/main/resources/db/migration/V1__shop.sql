CREATE TABLE jobs (
    id               BIGINT PRIMARY KEY,
    status           VARCHAR(16) DEFAULT 'pending' NOT NULL,
    lease_epoch      BIGINT DEFAULT 0 NOT NULL,
    lease_expires_at TIMESTAMPTZ
);
CREATE TABLE invoice (job_id BIGINT PRIMARY KEY, total BIGINT NOT NULL);
