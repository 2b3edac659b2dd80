-- The rows that the release's NamedLeases left in the lease table.
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('abandoned', 'claimed', '2026-12-26 17:55:32.29288+00', 1, '2026-12-26 17:55:32.29388+00', 'dead');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('after-interval', 'done', '2026-12-26 17:55:32.15168+00', 1, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('taken-over', 'done', '2005-04-14 04:36:17+00', 2, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('within-interval', 'done', '2026-12-27 16:55:32.13637+00', 1, NULL, 'old');
