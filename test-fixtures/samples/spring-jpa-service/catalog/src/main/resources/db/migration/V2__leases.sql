CREATE TABLE fencing_lease (
    id               VARCHAR(200) PRIMARY KEY,
    status           VARCHAR(16) NOT NULL,
    run_at           TIMESTAMPTZ NOT NULL,
    lease_epoch      BIGINT DEFAULT 0 NOT NULL,
    lease_expires_at TIMESTAMPTZ NULL,
    worker           VARCHAR(100)
);
