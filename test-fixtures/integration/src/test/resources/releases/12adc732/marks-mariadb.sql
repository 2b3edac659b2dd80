-- The rows that the release left in the lease table, with the marks of runs, stops and pauses.
SET time_zone = '+00:00';
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('failed', 'failed', '2026-12-28 07:28:03.238339', 1, '2026-12-28 07:28:03.242482', 'old #00000000 [run:f:::my6yghwj:0]');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('lost', 'claimed', '2026-12-28 07:28:03.081832', 1, '2026-12-28 07:33:03.081832', 'old #00000000 [run:f:::my6yghs4:0]');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused', 'pending', '2038-01-02 00:00:00.000380', 0, NULL, 'wrong rates (paused) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused-after-success', 'pending', '2038-01-02 00:00:00.000795', 1, '2026-12-28 07:28:03.053819', 'wrong rates (paused, done) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused-in-interval', 'pending', '2038-01-02 00:00:00.000537', 1, '2026-12-29 06:28:03.070357', 'wrong rates (paused, done) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused-until', 'pending', '2026-12-28 07:38:03.188037', 0, NULL, 'wrong rates (paused) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('reported', 'failed', '2026-12-28 07:28:03.223944', 1, '2026-12-28 07:28:03.227512', 'old #00000000 [run:f:::my6yghw5:0] (reported)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('run-by-operator', 'done', '2026-12-28 07:28:03.204398', 1, NULL, 'old #00000000 [run:fo:::my6yghvl:0]');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('stopped', 'failed', '2003-04-29 15:30:56.000000', 2, '2026-12-28 07:28:03.124157', 'old #00000000 [run:f:::my6yghsc:0] (stopped) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('stopped-and-paused', 'pending', '2038-01-02 00:00:00.001750', 2, '2005-07-19 03:13:37.000000', 'wrong rates (paused) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('unpaused', 'pending', '2026-12-28 07:28:03.191499', 0, NULL, 'wrong rates (paused) (attempt 5)');
