-- The rows that the release left in the lease table. The worker of "resumed" has the method's mark and the attempt.
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('abandoned', 'claimed', '2026-12-27 10:22:44.189668+00', 1, '2026-12-27 10:22:44.190668+00', 'dead');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('after-interval', 'done', '2026-12-27 10:22:44.175487+00', 1, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('resumed', 'pending', '2026-12-27 10:22:41.842067+00', 2, '2026-12-27 10:22:44.136819+00', 'old #6a14ab3e (attempt 2)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('taken-over', 'done', '2005-04-14 04:36:17+00', 2, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('within-interval', 'done', '2026-12-28 09:22:44.164626+00', 1, NULL, 'old');
