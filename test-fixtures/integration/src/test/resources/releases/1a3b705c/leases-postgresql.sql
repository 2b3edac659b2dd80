-- The rows that the release left in the lease table. The worker of "resumed" has the method's mark and the attempt.
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('abandoned', 'claimed', '2026-12-27 10:22:23.067077+00', 1, '2026-12-27 10:22:23.068097+00', 'dead');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('after-interval', 'done', '2026-12-27 10:22:23.056197+00', 1, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('resumed', 'pending', '2026-12-27 10:22:20.260007+00', 2, '2026-12-27 10:22:22.968949+00', 'old #6a14ab3e (attempt 2)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('taken-over', 'done', '2026-12-27 10:22:23.247592+00', 2, NULL, 'old');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('within-interval', 'done', '2026-12-28 09:22:23.027966+00', 1, NULL, 'old');
