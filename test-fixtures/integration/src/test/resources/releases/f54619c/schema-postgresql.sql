CREATE TABLE jobs (
    id               BIGINT PRIMARY KEY,
    status           VARCHAR(16) NOT NULL,
    run_at           TIMESTAMPTZ NOT NULL,
    lease_epoch      BIGINT NOT NULL DEFAULT 0,
    lease_expires_at TIMESTAMPTZ,
    worker           VARCHAR(100)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 20000);

CREATE INDEX jobs_due    ON jobs (run_at)           WHERE status = 'pending';
CREATE INDEX jobs_lapsed ON jobs (lease_expires_at) WHERE status = 'claimed';
CREATE TABLE fencing_effect (
    job_id BIGINT NOT NULL,
    step   VARCHAR(100) NOT NULL,
    epoch  BIGINT NOT NULL,
    PRIMARY KEY (job_id, step)
);
CREATE SEQUENCE job_epoch CACHE 1 NO CYCLE;
CREATE TABLE inventory (sku VARCHAR(40) PRIMARY KEY, quantity INT, writer_epoch BIGINT DEFAULT 0 NOT NULL);
INSERT INTO inventory VALUES ('a', 1, 0);
