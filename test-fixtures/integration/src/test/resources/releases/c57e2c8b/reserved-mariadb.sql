-- The floor after a purge of epoch 7, and an expired claim with a renewal row of 23 hours.
SET time_zone = '+00:00';
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('!fencing:purged', 'done', '2026-12-26 17:55:30.381338', 7, NULL, NULL);
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('!fencing:renewal:06c77094bd355719', 'done', '2026-12-26 17:55:31.403817', 8, '2026-12-27 16:55:31.403817', NULL);
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('renewed', 'claimed', '2026-12-26 17:55:31.398979', 8, '2026-12-26 17:55:31.399979', 'old');
