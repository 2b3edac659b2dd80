-- The rows that the release's NamedLeases left in the lease table.
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('abandoned', 'claimed', '2026-12-26 08:08:56.277554+00', 1, '2026-12-26 08:08:56.280402+00', 'dead');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('after-interval', 'done', '2026-12-26 08:08:56.141399+00', 1, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('taken-over', 'done', '2005-04-14 04:36:17+00', 2, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('within-interval', 'done', '2026-12-27 07:08:56.01784+00', 1, NULL, 'old');
