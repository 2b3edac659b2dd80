-- A dump of the lease table that the release's runtime created, after one run of the job "report".
CREATE TABLE `fencing_lease` (
  `id` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin NOT NULL,
  `status` varchar(16) COLLATE utf8mb4_unicode_ci NOT NULL,
  `run_at` timestamp(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6),
  `lease_epoch` bigint NOT NULL DEFAULT '0',
  `lease_expires_at` timestamp(6) NULL DEFAULT NULL,
  `worker` varchar(100) COLLATE utf8mb4_unicode_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `fencing_lease_held` (`status`,`lease_expires_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_unicode_ci;
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('!fencing:purged', 'done', '2027-01-04 09:21:51.611161', 1799054511611161, NULL, NULL);
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('report', 'done', '2027-01-04 09:21:51.657580', 1799054511611162, NULL, 'old');
