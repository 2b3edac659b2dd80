CREATE TABLE jobs (
    id               BIGINT PRIMARY KEY,
    status           VARCHAR(16) DEFAULT 'pending' NOT NULL,
    lease_epoch      BIGINT DEFAULT 0 NOT NULL,
    lease_expires_at TIMESTAMPTZ
);
-- A job could have two invoices, so only the fence stops the second.
CREATE TABLE invoice (id BIGSERIAL PRIMARY KEY, job_id BIGINT NOT NULL, total BIGINT NOT NULL);
