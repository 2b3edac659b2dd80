-- A dump of the lease table that the release's runtime created, after one run of the job "report".
CREATE TABLE `fencing_lease` (
  `id` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `status` varchar(16) NOT NULL,
  `run_at` timestamp(6) NOT NULL DEFAULT current_timestamp(6),
  `lease_epoch` bigint(20) NOT NULL DEFAULT 0,
  `lease_expires_at` timestamp(6) NULL DEFAULT NULL,
  `worker` varchar(100) DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `fencing_lease_held` (`status`,`lease_expires_at`)
) ENGINE=InnoDB DEFAULT CHARSET=latin1 COLLATE=latin1_swedish_ci;
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('!fencing:purged', 'done', '2027-01-04 09:21:44.286641', 1799054504286641, NULL, NULL);
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('report', 'done', '2027-01-04 09:21:44.397241', 1799054504286642, NULL, 'old');
