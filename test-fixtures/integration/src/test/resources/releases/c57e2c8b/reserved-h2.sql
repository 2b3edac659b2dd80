-- The floor after a purge of epoch 7, and an expired claim with a renewal row of 23 hours.
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('!fencing:purged', 'done', '2026-12-26 17:55:32.462751+00', 7, NULL, NULL);
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('!fencing:renewal:06c77094bd355719', 'done', '2026-12-26 17:55:33.497216+00', 8, '2026-12-27 16:55:33.497216+00', NULL);
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('renewed', 'claimed', '2026-12-26 17:55:33.493628+00', 8, '2026-12-26 17:55:33.494628+00', 'old');
