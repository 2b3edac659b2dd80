-- A Spring Batch execution that a fenced job created and abandoned. Its context holds fencing.owner.
INSERT INTO fencing_lease (id, status, run_at, lease_epoch, lease_expires_at, worker)
    VALUES ('payroll', 'done', '2026-12-26 17:55:33.96084+00', 1, NULL, 'old');
INSERT INTO batch_job_instance (job_instance_id, version, job_name, job_key)
    VALUES (1, 0, 'payroll', 'd41d8cd98f00b204e9800998ecf8427e');
INSERT INTO batch_job_execution (job_execution_id, version, job_instance_id, create_time, start_time, end_time, status, exit_code, exit_message, last_updated)
    VALUES (1, 0, 1, '2026-12-26 17:55:34.073434491', NULL, NULL, 'STARTING', 'UNKNOWN', '', '2026-12-26 17:55:34.073974615');
INSERT INTO batch_job_execution_context (job_execution_id, short_context, serialized_context)
    VALUES (1, 'rO0ABXNyABFqYXZhLnV0aWwuSGFzaE1hcAUH2sHDFmDRAwACRgAKbG9hZEZhY3RvckkACXRocmVzaG9sZHhwP0AAAAAAAAx3CAAAABAAAAABdAANZmVuY2luZy5vd25lcnQAL2V4ZWN1dGlvbj0xIGVwb2NoPTEgbGVhc2U9ZmVuY2luZ19sZWFzZS9wYXlyb2xseA==', NULL);
