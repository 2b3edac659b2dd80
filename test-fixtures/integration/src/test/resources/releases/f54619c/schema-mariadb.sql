CREATE TABLE jobs (
    id               BIGINT PRIMARY KEY,
    status           VARCHAR(16) NOT NULL,
    run_at           TIMESTAMP(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6),
    lease_epoch      BIGINT NOT NULL DEFAULT 0,
    lease_expires_at TIMESTAMP(6) NULL,
    worker           VARCHAR(100)
);

CREATE INDEX jobs_due    ON jobs (status, run_at);
CREATE INDEX jobs_lapsed ON jobs (status, lease_expires_at);
CREATE TABLE fencing_effect (
    job_id BIGINT NOT NULL,
    step   VARCHAR(100) NOT NULL,
    epoch  BIGINT NOT NULL,
    PRIMARY KEY (job_id, step)
);
CREATE TABLE job_epoch (epoch BIGINT NOT NULL);
INSERT INTO job_epoch VALUES (0);
CREATE TABLE inventory (sku VARCHAR(40) PRIMARY KEY, quantity INT, writer_epoch BIGINT DEFAULT 0 NOT NULL);
INSERT INTO inventory VALUES ('a', 1, 0);
