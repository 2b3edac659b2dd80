-- The rows that the release left in the lease table, with the marks of runs, stops and pauses.
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('failed', 'failed', '2026-12-28 07:28:04.213397+00', 1, '2026-12-28 07:28:04.218906+00', 'old #00000000 [run:f:::my6ygino:0]');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('lost', 'claimed', '2026-12-28 07:28:04.043539+00', 1, '2026-12-28 07:33:04.043539+00', 'old #00000000 [run:f:::my6ygiiu:0]');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused', 'pending', '2038-01-02 00:00:00.001089+00', 0, NULL, 'wrong rates (paused) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused-after-success', 'pending', '2038-01-02 00:00:00.005635+00', 1, '2026-12-28 07:28:03.994982+00', 'wrong rates (paused, done) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused-in-interval', 'pending', '2038-01-02 00:00:00.00169+00', 1, '2026-12-29 06:28:04.031516+00', 'wrong rates (paused, done) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('paused-until', 'pending', '2026-12-28 07:38:04.169055+00', 0, NULL, 'wrong rates (paused) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('reported', 'failed', '2026-12-28 07:28:04.201067+00', 1, '2026-12-28 07:28:04.203307+00', 'old #00000000 [run:f:::my6ygina:0] (reported)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('run-by-operator', 'done', '2026-12-28 07:28:04.179344+00', 1, NULL, 'old #00000000 [run:fo:::my6ygimo:0]');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('stopped', 'failed', '2003-04-29 15:30:56+00', 2, '2026-12-28 07:28:04.089453+00', 'old #00000000 [run:f:::my6ygij2:0] (stopped) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('stopped-and-paused', 'pending', '2038-01-02 00:00:00.002376+00', 2, '2005-07-19 03:13:37+00', 'wrong rates (paused) (attempt 5)');
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('unpaused', 'pending', '2026-12-28 07:28:04.171861+00', 0, NULL, 'wrong rates (paused) (attempt 5)');
