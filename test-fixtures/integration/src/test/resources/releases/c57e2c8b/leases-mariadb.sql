-- The rows that the release's NamedLeases left in the lease table.
SET time_zone = '+00:00';
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('abandoned', 'claimed', '2026-12-26 17:55:30.108332', 1, '2026-12-26 17:55:30.109332', 'dead');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('after-interval', 'done', '2026-12-26 17:55:29.938199', 1, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('taken-over', 'done', '2005-04-14 04:36:17.000000', 2, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('within-interval', 'done', '2026-12-27 16:55:29.892348', 1, NULL, 'old');
