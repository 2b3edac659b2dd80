-- The rows that the release left in the lease table, with the marks of runs, stops and pauses.
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('failed', 'failed', '2026-12-28 07:27:57.276886+00', 1, '2026-12-28 07:27:57.291345+00', 'old #00000000 [run:f:::my6ygdan:0]');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('lost', 'claimed', '2026-12-28 07:27:56.904737+00', 1, '2026-12-28 07:32:56.904778+00', 'old #00000000 [run:f:::my6ygczq:0]');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused', 'pending', '2038-01-02 00:00:00.000711+00', 0, NULL, 'wrong rates (paused) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused-after-success', 'pending', '2038-01-02 00:00:00.000677+00', 1, '2026-12-28 07:27:56.634625+00', 'wrong rates (paused, done) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused-in-interval', 'pending', '2038-01-02 00:00:00.001635+00', 1, '2026-12-29 06:27:56.855842+00', 'wrong rates (paused, done) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused-until', 'pending', '2026-12-28 07:37:57.115996+00', 0, NULL, 'wrong rates (paused) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('reported', 'failed', '2026-12-28 07:27:57.218184+00', 1, '2026-12-28 07:27:57.233386+00', 'old #00000000 [run:f:::my6ygd92:0] (reported)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('run-by-operator', 'done', '2026-12-28 07:27:57.147942+00', 1, NULL, 'old #00000000 [run:fo:::my6ygd72:0]');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('stopped', 'failed', '2026-12-28 07:27:56.955485+00', 2, '2026-12-28 07:27:57.038543+00', 'old #00000000 [run:f:::my6ygd1d:0] (stopped) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('stopped-and-paused', 'pending', '2038-01-02 00:00:00.001523+00', 2, '2026-12-28 07:27:56.975609+00', 'wrong rates (paused) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('unpaused', 'pending', '2026-12-28 07:27:57.119505+00', 0, NULL, 'wrong rates (paused) (attempt 5)');
