-- expect: none
DROP SEQUENCE IF EXISTS job_epoch;
CREATE SEQUENCE job_epoch CACHE 1 NO CYCLE;
SELECT setval('job_epoch', 1000000);
