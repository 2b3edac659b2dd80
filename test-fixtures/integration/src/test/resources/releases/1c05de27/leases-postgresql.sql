-- The rows that the release's NamedLeases left in the lease table.
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('abandoned', 'claimed', '2026-12-26 08:08:47.820947+00', 1, '2026-12-26 08:08:47.83304+00', 'dead');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('after-interval', 'done', '2026-12-26 08:08:47.618189+00', 1, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('taken-over', 'done', '2026-12-26 08:08:47.546872+00', 2, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('within-interval', 'done', '2026-12-27 07:08:47.436462+00', 1, NULL, 'old');
