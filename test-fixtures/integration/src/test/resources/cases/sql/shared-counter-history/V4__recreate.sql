-- expect: EpochCounterReset
DROP SEQUENCE job_epoch;

CREATE SEQUENCE job_epoch;
