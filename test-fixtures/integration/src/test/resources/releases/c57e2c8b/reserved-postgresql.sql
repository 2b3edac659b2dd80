-- The floor after a purge of epoch 7, and an expired claim with a renewal row of 23 hours.
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('!fencing:purged', 'done', '2026-12-26 17:55:20.896414+00', 7, NULL, NULL);
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('!fencing:renewal:06c77094bd355719', 'done', '2026-12-26 17:55:21.992733+00', 8, '2026-12-27 16:55:21.992717+00', NULL);
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('renewed', 'claimed', '2026-12-26 17:55:21.986179+00', 8, '2026-12-26 17:55:21.987238+00', 'old');
