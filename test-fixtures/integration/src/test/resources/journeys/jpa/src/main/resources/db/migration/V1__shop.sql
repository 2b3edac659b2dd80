CREATE TABLE parcel (id BIGINT PRIMARY KEY, label VARCHAR(64));

CREATE TABLE outbox_job (
    id        BIGINT PRIMARY KEY,
    parcel_id BIGINT NOT NULL,
    status    VARCHAR(16) NOT NULL DEFAULT 'PENDING',
    attempts  INT NOT NULL DEFAULT 0,
    locked_at TIMESTAMPTZ
);
