-- The rows that the release left in the lease table. The worker of "resumed" has the method's mark and the attempt.
SET time_zone = '+00:00';
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('abandoned', 'claimed', '2026-12-27 10:22:38.514999', 1, '2026-12-27 10:22:38.515999', 'dead');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('after-interval', 'done', '2026-12-27 10:22:38.498597', 1, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('resumed', 'pending', '2026-12-27 10:22:36.040829', 2, '2026-12-27 10:22:38.421827', 'old #6a14ab3e (attempt 2)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('taken-over', 'done', '2005-04-14 04:36:17.000000', 2, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('within-interval', 'done', '2026-12-28 09:22:38.475295', 1, NULL, 'old');
